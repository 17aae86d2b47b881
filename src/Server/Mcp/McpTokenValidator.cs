using Jarvis.Gate.Hosting;
using Jarvis.Safety;
using Microsoft.AspNetCore.Authentication;

namespace Jarvis.Server.Mcp;

/// <summary>Accepts API keys and OAuth access tokens as MCP tokens.</summary>
internal sealed class McpTokenValidator(ApiKeyCallerFactory callerFactory, OAuthTokenService oauthTokens)
    : IMcpTokenValidator
{
    public async ValueTask<Caller.McpClient?> ResolveClientAsync(string token, CancellationToken cancellationToken)
    {
        if (!token.StartsWith(OAuthSecrets.AccessTokenPrefix, StringComparison.Ordinal))
        {
            return await callerFactory.CreateMcpCallerAsync(token, cancellationToken);
        }

        return await oauthTokens.FindKeyAsync(token, cancellationToken) is { } key
            ? await callerFactory.CreateMcpCallerAsync(key, cancellationToken)
            : null;
    }

    /// <summary>
    /// Lets the default scheme recognize an access token at <c>/mcp</c>, so that the rate limit counts it per grant, as
    /// it counts an API key, instead of as an anonymous request.
    /// </summary>
    public static void ForwardAccessTokens(AuthenticationSchemeOptions options)
    {
        var selectOther = options.ForwardDefaultSelector;
        options.ForwardDefaultSelector = context =>
            context.Request.Path.StartsWithSegments(McpSetup.Path)
            && context
                .Request.Headers.Authorization.ToString()
                .Contains(OAuthSecrets.AccessTokenPrefix, StringComparison.Ordinal)
                ? McpAuthenticationHandler.Scheme
                : selectOther?.Invoke(context);
    }
}
