"""Loaded before a bot, this leads the requests of aiohttp for Discord's hosts and the server's public one to the launcher's proxy."""

from __future__ import annotations

import importlib.machinery
import importlib.util
import json
import os
import sys
from typing import Any

HERE = os.path.dirname(os.path.abspath(__file__))


def redirect(session_class: Any) -> None:
    import ssl
    from urllib.parse import urlsplit

    with open(os.path.join(HERE, "redirection.json"), encoding="utf-8") as file:
        settings = json.load(file)
    context = ssl.create_default_context(cadata=settings["certificate"])
    request = session_class._request

    def is_server(target: Any) -> bool:
        host, port = settings["public"]["host"], settings["public"]["port"]
        return target.scheme in ("https", "wss") and target.hostname == host and str(target.port or 443) == port

    def redirected(session: Any, method: str, url: Any, **options: Any) -> Any:
        target = urlsplit(str(url))
        if not target.hostname:
            target = urlsplit(str(getattr(session, "_base_url", "")))
        if target.hostname in settings["hosts"] or is_server(target):
            options.update(proxy=settings["proxy"], proxy_auth=None, proxy_headers=None, ssl=context)
        return request(session, method, url, **options)

    session_class._request = redirected


class AwaitAiohttp:
    """Waits for the import, because a bot may install aiohttp or extend its path first."""

    def find_spec(self, name: str, *_: Any) -> Any:
        if name != "aiohttp.client":
            return None
        sys.meta_path.remove(self)
        spec: Any = importlib.util.find_spec(name)
        execute = spec.loader.exec_module

        def execute_and_redirect(module: Any) -> None:
            execute(module)
            if module.__name__ == name:
                redirect(module.ClientSession)

        spec.loader.exec_module = execute_and_redirect
        return spec


def run_shadowed_module() -> None:
    paths = [path for path in sys.path if os.path.abspath(path) != HERE]
    spec = importlib.machinery.PathFinder.find_spec("sitecustomize", paths)
    if spec and spec.loader:
        spec.loader.exec_module(importlib.util.module_from_spec(spec))


sys.meta_path.insert(0, AwaitAiohttp())
run_shadowed_module()
