/** All browser tests. They share one server and one browser, so they are one file to the test runner. */

import "./access";
import "./run";
import "./edits";
import "./files";
import "./editor";
import "./history";
import "./failures";
import "./own-map";
import "./league";
import "./layout";
import "./saved";
import "./map";
import "./watch";
import "./fault";
import "./answer";
import "./comparison";
import "./timeline";
import "./play";
import "./swap-map";
import "./tour";
import "./advise";
import "./bottlenecks";
import "./manual";
