using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Mcp;

/// <summary>Authenticates MCP requests by their bearer token.</summary>
internal sealed class McpAuthenticationHandler(
    IMcpTokenValidator validator,
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory logger,
    UrlEncoder encoder
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    public new const string Scheme = "McpToken";
    private const string BearerPrefix = "Bearer ";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var header = Request.Headers.Authorization.ToString();
        if (!header.StartsWith(BearerPrefix, StringComparison.OrdinalIgnoreCase))
        {
            return AuthenticateResult.NoResult();
        }

        if (
            await validator.ResolveClientAsync(header[BearerPrefix.Length..].Trim(), Context.RequestAborted)
            is not { } client
        )
        {
            return AuthenticateResult.Fail("The token is invalid or has expired.");
        }

        Context.RequestServices.GetRequiredService<McpRequestContext>().Client = client;
        return AuthenticateResult.Success(
            new(
                new(
                    new ClaimsIdentity(
                        [new(ClaimTypes.Name, client.Actor), new(ClaimTypes.NameIdentifier, client.Actor)],
                        Scheme
                    )
                ),
                Scheme
            )
        );
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        Response.StatusCode = StatusCodes.Status401Unauthorized;
        var metadata = $"{Request.Scheme}://{Request.Host}{McpSetup.MetadataPath}{McpSetup.GetResourceQuery(Request)}";
        Response.Headers.WWWAuthenticate = $"Bearer realm=\"jarvis\", resource_metadata=\"{metadata}\"";
        return Task.CompletedTask;
    }
}
