/** The token and the main paths, in Chromium. CI runs these, and the campaign "browsers" runs all tests. */

import "./access";
import "./firefox.test";
