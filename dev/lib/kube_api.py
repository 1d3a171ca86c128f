"""A small client of the Kubernetes API for the provisioner: requests, watches and events."""
import base64
import http.client
import json
import re
import ssl
import tempfile
import time
import zlib
from typing import Any
from urllib.parse import urlparse

API = "/api/v1"
Json = dict[str, Any]


class Server:
    """The address and the keys in a kubeconfig file."""

    def __init__(self, kubeconfig: str) -> None:
        with open(kubeconfig) as file:
            config = file.read()

        def setting(name: str) -> str:
            found = re.search(name + r': "?([^",} ]+)', config)
            if not found:
                raise ValueError(f"{kubeconfig} has no {name}")
            return found.group(1)

        self.address = urlparse(setting("server")).netloc
        with tempfile.NamedTemporaryFile() as pem:
            pem.write(base64.b64decode(setting("client-certificate-data")) + base64.b64decode(setting("client-key-data")))
            pem.flush()
            self.tls = ssl.create_default_context(cadata=base64.b64decode(setting("certificate-authority-data")).decode())
            self.tls.load_cert_chain(pem.name)
        # Python 3.13 and later would require extensions that openssl does not add by default.
        self.tls.verify_flags &= ~ssl.VERIFY_X509_STRICT


class Api:
    """One connection; each thread has its own."""

    def __init__(self, server: Server) -> None:
        self.connection = http.client.HTTPSConnection(server.address, context=server.tls, timeout=90)

    def ask(self, method: str, path: str, body: Any = None, expected: tuple[int, ...] = (200, 201)) -> Any:
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        self.connection.request(method, path, body and json.dumps(body), {"Content-Type": kind, "User-Agent": "provisioner"})
        answer = self.connection.getresponse()
        if answer.status not in expected:
            raise OSError(f"{method} {path}: {answer.status} {answer.read().decode()}")
        return answer

    def get(self, path: str) -> Any:
        return json.load(self.ask("GET", path))

    def event(self, claim: Json, kind: str, reason: str, message: str) -> None:
        """Records an event of a claim. A repetition raises the count of the existing event."""
        metadata = claim["metadata"]
        name = f"{metadata['name']}.{zlib.crc32((metadata['uid'] + reason + message).encode()):x}"
        events = f"{API}/namespaces/{metadata['namespace']}/events"
        earlier = json.load(self.ask("GET", f"{events}/{name}", expected=(200, 404)))
        if earlier["kind"] == "Event":
            self.ask("PATCH", f"{events}/{name}", {"count": earlier["count"] + 1, "lastTimestamp": now()}).read()
            return
        event = {"metadata": {"name": name}, "involvedObject": reference(claim), "type": kind, "reason": reason, "message": message,
                 "source": {"component": "provisioner"}, "count": 1, "firstTimestamp": now(), "lastTimestamp": now()}
        # 403: the namespace is being deleted.
        self.ask("POST", events, event, expected=(201, 403)).read()


class Backoff:
    """When to try a failed operation again: after 1 s, then after twice the last delay, up to a limit."""

    def __init__(self, longest: float) -> None:
        self.longest = longest
        self.failures: dict[Any, tuple[float, float]] = {}

    def remaining(self, key: Any) -> float:
        return max(0, self.failures.get(key, (0, 0))[1] - time.monotonic())

    def failed(self, key: Any) -> float:
        delay = min(self.longest, 2 * self.failures.get(key, (0.5, 0))[0])
        self.failures[key] = (delay, time.monotonic() + delay)
        return delay


def now() -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


def reference(claim: Json) -> Json:
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
            **{key: claim["metadata"][key] for key in ("namespace", "name", "uid", "resourceVersion")}}


def follow(server: Server, path: str, handle: Any) -> None:
    """Calls handle for each object, and again when one changes.

    Lists all objects again after a minute, after a failure, or after the number of seconds that handle returns.
    """

    def handled(thing: Json) -> Any:
        try:
            return handle(api, thing)
        except (OSError, ValueError) as error:
            print(time.strftime("%H:%M:%S"), thing["metadata"]["name"], error, flush=True)
            return 1

    while True:
        try:
            api, events = Api(server), Api(server)
            everything = api.get(path)
            version = everything["metadata"]["resourceVersion"]
            seconds = min([60] + [handled(thing) or 60 for thing in everything["items"]])
            for line in events.ask("GET", f"{path}?watch=1&timeoutSeconds={max(1, round(seconds))}&resourceVersion={version}"):
                event = json.loads(line)
                if event["type"] in ("ADDED", "MODIFIED") and handled(event["object"]):
                    break
        except (OSError, http.client.HTTPException) as error:
            print(time.strftime("%H:%M:%S"), path, error, flush=True)
        time.sleep(0.5)
