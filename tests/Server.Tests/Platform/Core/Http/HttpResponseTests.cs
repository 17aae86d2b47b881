using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class HttpResponseTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("GET", "/", 404)]
    [InlineData("GET", "/docs", 200)]
    [InlineData("GET", "/docs/scalar.js", 200)]
    [InlineData("GET", "/openapi/v1.json", 200)]
    [InlineData("GET", "/metrics", 200)]
    [InlineData("GET", "/api/health/live", 200)]
    [InlineData("GET", "/api/health/ready", 200)]
    [InlineData("GET", "/api/health", 401)]
    [InlineData("GET", "/api/test/bug", 500)]
    [InlineData("GET", "/api/auth/login", 405)]
    [InlineData("POST", "/api/auth/login", 400)]
    [InlineData("POST", "/api/auth/refresh", 204)]
    [InlineData("POST", "/api/auth/logout", 204)]
    [InlineData("DELETE", "/x", 405)]
    public async Task Every_kind_of_response_has_the_security_headers(string method, string path, int status)
    {
        var server = await shared.GetAsync(() => TestServer.StartAsync(configure: AddTestEndpoints));
        using var response = await server.SendAsync(new(method), path);
        Assert.Equal(status, (int)response.StatusCode);
        var policy = response.Headers.GetValues("Content-Security-Policy").Single();
        Assert.StartsWith("default-src 'none'; script-src 'self';", policy, StringComparison.Ordinal);
        Assert.Contains("frame-ancestors 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("http", policy, StringComparison.Ordinal);
        Assert.Equal(
            !path.StartsWith("/docs", StringComparison.Ordinal),
            !policy.Contains("unsafe", StringComparison.Ordinal)
        );
        Assert.Equal("nosniff", response.Headers.GetValues("X-Content-Type-Options").Single());
        Assert.Equal("no-referrer", response.Headers.GetValues("Referrer-Policy").Single());
        Assert.Equal("same-origin", response.Headers.GetValues("Cross-Origin-Opener-Policy").Single());
        Assert.True(response.Headers.Contains("Permissions-Policy"));
        Assert.False(response.Headers.Contains("Server"));
        if (path.StartsWith("/api", StringComparison.Ordinal))
        {
            Assert.True(response.Headers.CacheControl?.NoStore);
        }

        if (status >= 400)
        {
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        }
    }

    [Fact]
    public async Task An_unhandled_exception_returns_only_a_trace_id_and_is_logged_in_full()
    {
        await using var server = await TestServer.StartAsync(configure: AddTestEndpoints);
        using var response = await server.SendAsync(HttpMethod.Get, "/api/test/bug");
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.InternalServerError, "INTERNAL_ERROR", response);
        Assert.DoesNotContain("boom", problem.GetRawText(), StringComparison.Ordinal);
        Assert.DoesNotContain(" at ", problem.GetRawText(), StringComparison.Ordinal);
        Assert.Contains(server.Log.All, l =>
            l.StartsWith("Error", StringComparison.Ordinal) && l.Contains("boom", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_client_that_does_not_accept_JSON_still_gets_problem_details()
    {
        var server = await shared.GetServerAsync();
        using var response = await server.SendAsync(
            HttpMethod.Get,
            "/api/auth/me",
            null,
            null,
            ("Accept", "image/png")
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", response);
    }

    [Fact]
    public async Task Too_many_requests_from_one_address_are_rate_limited()
    {
        await using var server = await TestServer.StartAsync([
            ("RateLimits:PerAddress", "1"),
            ("RateLimits:AddressBurst", "3"),
        ]);
        var responses = new List<HttpResponseMessage>();
        for (var i = 0; i < 12; i++)
        {
            responses.Add(await server.SendAsync(HttpMethod.Get, "/api/auth/me"));
        }

        var limited = responses.Where(a => a.StatusCode == HttpStatusCode.TooManyRequests).ToList();
        Assert.NotEmpty(limited);
        Assert.Equal("1", limited[0].Headers.GetValues("Retry-After").Single());
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "RATE_LIMITED", limited[0]);
        Assert.True(responses.Count(a => a.StatusCode == HttpStatusCode.Unauthorized) >= 3);
        responses.ForEach(a => a.Dispose());
    }

    [Fact]
    public async Task A_body_beyond_the_limit_is_refused()
    {
        await using var server = await TestServer.StartAsync(
            [("Server:MaxBodyBytes", "2048")],
            configure: AddTestEndpoints
        );
        // Use Expect: 100-continue. Otherwise the response may abort the upload, and the client reports that error
        // instead.
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/test/body")
        {
            Content = new ByteArrayContent(new byte[4096]),
        };
        request.Headers.ExpectContinue = true;
        using var response = await server.Http.SendAsync(request, Cancellation);
        await ProblemResponse.AssertAsync(HttpStatusCode.RequestEntityTooLarge, "TOO_LARGE", response);
    }

    [Fact]
    public async Task Health_details_require_sign_in_and_the_probes_return_only_a_status()
    {
        await using var server = await TestServer.StartAsync(configure: b =>
            b.Services.AddHealthChecks()
                .AddCheck("moon", () => HealthCheckResult.Degraded("It is waning."))
                .AddCheck("sun", () => HealthCheckResult.Healthy(), tags: ["ready"])
        );
        var session = await server.SignInAsync();
        Assert.Equal("""{"status":"healthy"}""", await server.Http.GetStringAsync("/api/health/live", Cancellation));
        Assert.Equal("""{"status":"healthy"}""", await server.Http.GetStringAsync("/api/health/ready", Cancellation));
        using var response = await server.SendAsync(HttpMethod.Get, "/api/health", session.Access);
        var detail = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.Equal("degraded", detail.GetProperty("status").GetString());
        var checks = detail
            .GetProperty("checks")
            .EnumerateArray()
            .ToDictionary(c => c.GetProperty("name").GetString()!, c => c.GetProperty("description").GetString());
        Assert.Equal(
            [
                "accounts",
                "clusters",
                "events",
                "known-errors",
                "monitoring",
                "moon",
                "safety",
                "secrets",
                "storage",
                "sun",
                "workers",
            ],
            checks.Keys
        );
        Assert.Equal("It is waning.", checks["moon"]);
    }

    [Fact]
    public async Task A_server_that_is_not_ready_returns_503_without_details()
    {
        await using var server = await TestServer.StartAsync(configure: b =>
            b.Services.AddHealthChecks()
                .AddCheck("sun", () => HealthCheckResult.Unhealthy("It went out."), tags: ["ready"])
        );
        using var response = await server.SendAsync(HttpMethod.Get, "/api/health/ready");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Equal("""{"status":"unhealthy"}""", await response.Content.ReadAsStringAsync(Cancellation));
    }

    [Fact]
    public async Task A_hanging_health_check_times_out()
    {
        var started = new TaskCompletionSource();
        await using var server = await TestServer.StartAsync(configure: b =>
            b.Services.AddHealthChecks()
                .AddAsyncCheck("hang", async cancellationToken =>
                {
                    started.TrySetResult();
                    await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
                    return HealthCheckResult.Healthy();
                })
        );
        var session = await server.SignInAsync();
        var pending = server.SendAsync(HttpMethod.Get, "/api/health", session.Access);
        await started.Task.WaitAsync(TestTimeout.Hang, Cancellation);
        server.Time.Advance(TimeSpan.FromSeconds(6));
        using var response = await pending;
        Assert.Equal(
            "unhealthy",
            (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("status").GetString()
        );
    }

    [Fact]
    public async Task Metrics_are_open_to_loopback_but_not_to_forwarded_requests()
    {
        var server = await shared.GetServerAsync();
        using var local = await server.SendAsync(HttpMethod.Get, "/metrics");
        var text = await local.Content.ReadAsStringAsync(Cancellation);
        Assert.Equal("text/plain", local.Content.Headers.ContentType?.MediaType);
        Assert.Contains("dotnet_gc_collections_total", text, StringComparison.Ordinal);
        using var proxied = await server.SendAsync(
            HttpMethod.Get,
            "/metrics",
            null,
            null,
            ("X-Forwarded-For", "10.0.0.9")
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", proxied);
    }

    [Fact]
    public async Task Metrics_require_sign_in_when_loopback_is_not_allowed()
    {
        await using var server = await TestServer.StartAsync([("Metrics:AllowLoopback", "false")]);
        using var anonymous = await server.SendAsync(HttpMethod.Get, "/metrics");
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", anonymous);
        using var signedIn = await server.SendAsync(HttpMethod.Get, "/metrics", (await server.SignInAsync()).Access);
        Assert.Equal(HttpStatusCode.OK, signedIn.StatusCode);
    }

    [Fact]
    public async Task The_API_reference_loads_no_external_resources()
    {
        var server = await shared.GetServerAsync();
        var page = await server.Http.GetStringAsync("/docs", Cancellation);
        Assert.DoesNotContain(
            "http",
            page.Replace("https://www.w3.org", "", StringComparison.Ordinal),
            StringComparison.Ordinal
        );
        Assert.Contains("src=\"/docs/scalar.js\"", page, StringComparison.Ordinal);
        Assert.Contains(
            "url: '/openapi/v1.json'",
            await server.Http.GetStringAsync("/docs/start.js", Cancellation),
            StringComparison.Ordinal
        );
    }

    private static void AddTestEndpoints(WebApplicationBuilder builder) =>
        builder.Services.AddSingleton<IStartupFilter, TestEndpoints>();

    private sealed class TestEndpoints : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                next(app);
                app.UseEndpoints(endpoints =>
                {
                    endpoints
                        .MapGet("/api/test/bug", string () =>
                            throw new InvalidOperationException("boom in /etc/secret")
                        )
                        .AllowAnonymous();
                    endpoints
                        .MapPost("/api/test/body", async (HttpRequest request) =>
                        {
                            await request.Body.CopyToAsync(Stream.Null);
                            return "read";
                        })
                        .AllowAnonymous();
                });
            };
    }
}
