/** The main paths, which also run in Firefox. They use no clipboard, because its driver cannot grant one. */

import "./files";
import "./editor";
import "./history";
import "./own-map";
import "./league";
import "./layout";
