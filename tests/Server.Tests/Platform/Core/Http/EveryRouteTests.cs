using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Security checks that run against every mapped route, including routes added later.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed partial class EveryRouteTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static readonly (string Key, string Value)[] HighRateLimits =
    [
        ("RateLimits:AddressBurst", "100000"),
        ("RateLimits:UserBurst", "100000"),
    ];

    [Fact]
    public async Task Every_route_sends_the_security_headers_with_and_without_sign_in()
    {
        await using var server = await TestServer.StartAsync(HighRateLimits);
        var routes = Routes(server);
        Assert.True(routes.Count > 20, $"{routes.Count} routes");
        foreach (var (method, path) in routes)
        {
            using var anonymous = await SendAsync(server, method, path);
            AssertHeaders(anonymous, method, path);
            using var signedIn = await SendAsync(
                server,
                method,
                path,
                ("Authorization", $"Bearer {(await server.SignInAsync()).Access}")
            );
            AssertHeaders(signedIn, method, path);
            Assert.True((int)signedIn.StatusCode < 500, $"{method} {path}: {(int)signedIn.StatusCode}");
        }
    }

    [Theory]
    [InlineData("Origin", "https://evil.example", HttpStatusCode.Forbidden)]
    [InlineData("Origin", "null", HttpStatusCode.Forbidden)]
    [InlineData("Sec-Fetch-Site", "cross-site", HttpStatusCode.Forbidden)]
    [InlineData("Sec-Fetch-Site", "same-site", HttpStatusCode.Forbidden)]
    [InlineData("Host", "evil.example", HttpStatusCode.BadRequest)]
    [InlineData("Host", "127.0.0.1.evil.example", HttpStatusCode.BadRequest)]
    public async Task Every_API_route_rejects_foreign_origins_and_host_names(
        string header,
        string value,
        HttpStatusCode status
    )
    {
        var server = await shared.GetAsync(() => TestServer.StartAsync(HighRateLimits));
        var access = (await server.SignInAsync()).Access;
        foreach (
            var (method, path) in Routes(server)
                .Where(r =>
                    r.Path.StartsWith("/api", StringComparison.Ordinal)
                    || r.Path.StartsWith("/hubs", StringComparison.Ordinal)
                )
        )
        {
            using var response = await SendAsync(
                server,
                method,
                path,
                ("Authorization", $"Bearer {access}"),
                (header, value)
            );
            Assert.Equal((method, path, status), (method, path, response.StatusCode));
            AssertHeaders(response, method, path);
        }
    }

    [Fact]
    public async Task Unmatched_paths_also_send_the_security_headers()
    {
        await using var server = await TestServer.StartAsync(HighRateLimits);
        foreach (
            var path in new[]
            {
                "/nothing",
                "/api/nothing",
                "/hubs/nothing",
                "/assets/nothing.js",
                "/..%2f..%2fetc/passwd",
                "/api/auth/me",
            }
        )
        {
            using var response = await SendAsync(server, "GET", path);
            AssertHeaders(response, "GET", path);
            Assert.InRange((int)response.StatusCode, 400, 499);
        }
    }

    private static List<(string Method, string Path)> Routes(TestServer server) =>
        [
            .. from route in server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            let pattern = route.RoutePattern.RawText ?? ""
            from method in route.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods is { Count: > 0 } methods
                ? methods
                : ["GET"]
            select (method, Parameter().Replace("/" + pattern.TrimStart('/'), "1")),
        ];

    private static async Task<HttpResponseMessage> SendAsync(
        TestServer server,
        string method,
        string path,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(new(method), new Uri(server.Address, path));
        if (method is "POST" or "PUT" or "PATCH")
        {
            request.Content = new StringContent("{}", Encoding.UTF8, "application/json");
        }

        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await server.Http.SendAsync(
            request,
            HttpCompletionOption.ResponseHeadersRead,
            TestContext.Current.CancellationToken
        );
    }

    private static void AssertHeaders(HttpResponseMessage response, string method, string path)
    {
        var expected = path.StartsWith("/docs", StringComparison.Ordinal)
            ? SecurityHeaders.DocsPolicy
            : SecurityHeaders.Policy;
        Assert.Equal(
            (method, path, expected),
            (
                method,
                path,
                response.Headers.TryGetValues("Content-Security-Policy", out var values)
                    ? string.Join(';', values)
                    : "none"
            )
        );
        foreach (
            var (name, value) in new[]
            {
                ("X-Content-Type-Options", "nosniff"),
                ("Referrer-Policy", "no-referrer"),
                ("Cross-Origin-Opener-Policy", "same-origin"),
                ("X-Frame-Options", "DENY"),
            }
        )
        {
            Assert.Equal((path, value), (path, response.Headers.GetValues(name).Single()));
        }
    }

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Parameter();
}
