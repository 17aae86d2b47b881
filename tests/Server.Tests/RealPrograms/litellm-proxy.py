"""Starts LiteLLM's proxy. It imports fastapi_sso, which conda-forge may lack and which only its sign-in page uses."""
import sys
from unittest.mock import MagicMock

import pydantic

for module in ("fastapi_sso", "fastapi_sso.sso", "fastapi_sso.sso.base", "fastapi_sso.sso.microsoft"):
    sys.modules[module] = MagicMock(OpenID=pydantic.BaseModel, MicrosoftSSO=object)

import litellm

litellm.run_server()
