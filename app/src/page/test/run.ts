import "./harness";
