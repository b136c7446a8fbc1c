/** The server's token. It is kept in localStorage, because a cookie would also go to other servers on this host. */

const KEY = "token";

/** Takes the token out of the address of a first visit, so that no link contains it. */
export function keepToken(): void {
  const token = new URLSearchParams(location.search).get(KEY);
  if (token === null) return;
  history.replaceState(null, "", `/${location.hash}`);
  localStorage.setItem(KEY, token);
}

/** It is read for each request, so an open tab continues once another has visited a restarted server. */
export const authorization = () => ({ Authorization: `Bearer ${localStorage.getItem(KEY)}` });
