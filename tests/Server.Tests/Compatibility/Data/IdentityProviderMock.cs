using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>
/// The OpenID Connect provider that a fixture names. It requires the stored client secret. The authorization code is
/// the nonce, so it needs no sign-in page.
/// </summary>
internal sealed class IdentityProviderMock(JsonNode singleSignOn, TimeProvider time) : IDisposable
{
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly string _issuer = $"{singleSignOn["issuer"]}";

    public PathString Path => new Uri(_issuer).AbsolutePath;

    public void Dispose() => _key.Dispose();

    public async Task HandleAsync(HttpContext context)
    {
        var response = context.Request.Path.Value?.Split('/')[^1] switch
        {
            "keys" => CreateKeySet(),
            "token" => RedeemCode(await context.Request.ReadFormAsync(context.RequestAborted)),
            _ => CreateDiscoveryDocument(),
        };
        await context.Response.WriteAsync(response.ToJsonString(), context.RequestAborted);
    }

    private JsonObject CreateDiscoveryDocument() =>
        new()
        {
            ["issuer"] = _issuer,
            ["authorization_endpoint"] = $"{_issuer}/authorize",
            ["token_endpoint"] = $"{_issuer}/token",
            ["jwks_uri"] = $"{_issuer}/keys",
            ["token_endpoint_auth_methods_supported"] = new JsonArray("client_secret_post"),
        };

    private JsonObject CreateKeySet()
    {
        var point = _key.ExportParameters(includePrivateParameters: false).Q;
        var key = new JsonObject
        {
            ["kty"] = "EC",
            ["crv"] = "P-256",
            ["x"] = Base64UrlEncoder.Encode(point.X),
            ["y"] = Base64UrlEncoder.Encode(point.Y),
        };
        return new() { ["keys"] = new JsonArray(key) };
    }

    private JsonObject RedeemCode(IFormCollection form)
    {
        if (form["client_secret"] != $"{singleSignOn["clientSecret"]}")
        {
            return new() { ["error"] = "invalid_client" };
        }

        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var claims = singleSignOn["claims"]!.DeepClone();
        claims["iss"] = _issuer;
        claims["aud"] = $"{singleSignOn["clientId"]}";
        claims["nonce"] = $"{form["code"]}";
        claims["iat"] = now;
        claims["exp"] = now + 600;
        var credentials = new SigningCredentials(new ECDsaSecurityKey(_key), SecurityAlgorithms.EcdsaSha256)
        {
            CryptoProviderFactory = new() { CacheSignatureProviders = false },
        };
        var idToken = new JsonWebTokenHandler().CreateToken(claims.ToJsonString(), credentials);
        return new() { ["access_token"] = "unused", ["id_token"] = idToken };
    }
}
