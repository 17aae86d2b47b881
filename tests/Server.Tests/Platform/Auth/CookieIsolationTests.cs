using System.Net;
using System.Net.Http.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>Two servers on one host. Browsers do not separate cookies by port.</summary>
public sealed class CookieIsolationTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Browser_stays_signed_in_to_both_servers_and_signs_out_of_one()
    {
        await using var first = await TestServer.StartAsync();
        await using var second = await TestServer.StartAsync();
        using var browser = new HttpClient(new SocketsHttpHandler { CookieContainer = new() });
        foreach (var server in (TestServer[])[first, second])
        {
            using var login = await browser.PostAsJsonAsync(
                new Uri(server.Address, "/api/auth/login"),
                new { user = "admin", password = TestServer.Password },
                Cancellation
            );
            Assert.Equal(HttpStatusCode.OK, login.StatusCode);
        }

        foreach (var server in (TestServer[])[first, second, first])
        {
            Assert.Equal(HttpStatusCode.OK, await RefreshAsync(server));
        }

        using (var logout = await browser.PostAsync(new Uri(first.Address, "/api/auth/logout"), null, Cancellation))
        {
            Assert.Equal(HttpStatusCode.NoContent, logout.StatusCode);
        }

        Assert.Equal(HttpStatusCode.NoContent, await RefreshAsync(first));
        Assert.Equal(HttpStatusCode.OK, await RefreshAsync(second));

        async Task<HttpStatusCode> RefreshAsync(TestServer server)
        {
            using var response = await browser.PostAsync(
                new Uri(server.Address, "/api/auth/refresh"),
                null,
                Cancellation
            );
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Cookie_names_survive_a_restart_and_do_not_reveal_the_key()
    {
        using var data = new TestFolder();
        List<string> names = [];
        for (var i = 0; i < 2; i++)
        {
            await using var server = await TestServer.StartAsync(data: data.Path);
            names.Add(server.Services.GetRequiredService<AuthCookies>().RefreshName);
        }

        Assert.Equal(names[0], names[1]);
        Assert.Matches("^jarvis_refresh_[0-9a-f]{8}$", names[0]);
        var key = Convert.ToHexStringLower(new SecretProtector(data.Path).ReadFile(data.File("signing.key")));
        Assert.DoesNotContain(names[0][^8..], key, StringComparison.Ordinal);
    }
}
