using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class AuthenticationTests
{
    private const string Version = """{"data":{"version":"9.1.6"}}""";
    private const string Started = """{"data":"UPID:pve1:00000D07:0000DAB9:5FBE5E87:qmstart:100:root@pam:"}""";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_login_gets_one_ticket_sends_it_encoded_and_adds_the_CSRF_token_to_writes()
    {
        await using var server = new ScriptedServer(TicketServer(() => "PVE:root@pam:5FBE5C9B::ab+/c=="));
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromLogin("root@pam", "p&w=1"),
            },
            TimeProvider.System
        );
        await client.GetVersionAsync(Cancellation);
        await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);

        var (login, read, write) = (
            server.Requests.ElementAt(0),
            server.Requests.ElementAt(1),
            server.Requests.ElementAt(2)
        );
        Assert.Equal("username=root%40pam&password=p%26w%3D1", login.Body);
        Assert.Equal("PVEAuthCookie=PVE%3Aroot%40pam%3A5FBE5C9B%3A%3Aab%2B%2Fc%3D%3D", read.Headers["Cookie"]);
        Assert.False(read.Headers.ContainsKey("CSRFPreventionToken"));
        Assert.Equal("5FBE5C9B:csrf", write.Headers["CSRFPreventionToken"]);
        Assert.False(write.Headers.ContainsKey("Authorization"));
        Assert.Equal(3, server.Requests.Count);
    }

    [Fact]
    public async Task A_ticket_is_renewed_with_itself_after_an_hour_and_with_the_password_when_that_fails()
    {
        var clock = new FakeTimeProvider();
        var issued = 0;
        var isRenewable = true;
        await using var server = new ScriptedServer(
            (request, connection) =>
                request.Target.EndsWith("/ticket", StringComparison.Ordinal)
                && !isRenewable
                && request.Body.Contains("PVE%3A", StringComparison.Ordinal)
                    ? connection.SendJsonAsync("""{"data":null}""", 401, "authentication failure")
                    : TicketServer(() => $"PVE:root@pam:{++issued:X8}::x")(request, connection)
        );
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromLogin("root@pam", "secret"),
            },
            clock
        );

        await client.GetVersionAsync(Cancellation);
        clock.Advance(TimeSpan.FromMinutes(61));
        await client.GetVersionAsync(Cancellation);
        isRenewable = false;
        clock.Advance(TimeSpan.FromMinutes(61));
        await client.GetVersionAsync(Cancellation);

        var logins = server
            .Requests.Where(request => request.Target.EndsWith("/ticket", StringComparison.Ordinal))
            .Select(request => request.Body);
        Assert.Equal(
            [
                "username=root%40pam&password=secret",
                "username=root%40pam&password=PVE%3Aroot%40pam%3A00000001%3A%3Ax",
                "username=root%40pam&password=PVE%3Aroot%40pam%3A00000002%3A%3Ax",
                "username=root%40pam&password=secret",
            ],
            logins
        );
    }

    [Fact]
    public async Task A_rejected_ticket_is_replaced_once()
    {
        var attempts = 0;
        var serve = TicketServer(() => "PVE:root@pam:5FBE5C9B::x");
        await using var server = new ScriptedServer(
            (request, connection) =>
                request.Method == "GET" && Interlocked.Increment(ref attempts) == 1
                    ? connection.SendJsonAsync("", 401, "permission denied - invalid PVE ticket")
                    : serve(request, connection)
        );
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromLogin("root@pam", "secret"),
            },
            TimeProvider.System
        );
        Assert.Equal("9.1.6", (await client.GetVersionAsync(Cancellation)).Version);
    }

    [Fact]
    public async Task A_write_with_a_rejected_ticket_is_not_retried_but_the_next_write_logs_in_again()
    {
        var attempts = 0;
        var serve = TicketServer(() => "PVE:root@pam:5FBE5C9B::x");
        await using var server = new ScriptedServer(
            (request, connection) =>
                request.Target.EndsWith("/start", StringComparison.Ordinal) && Interlocked.Increment(ref attempts) == 1
                    ? connection.SendJsonAsync("", 401, "permission denied - invalid PVE ticket")
                    : serve(request, connection)
        );
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromLogin("root@pam", "secret"),
            },
            TimeProvider.System
        );

        await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation)
        );
        Assert.Equal(2, server.Requests.Count);
        await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        Assert.Equal(4, server.Requests.Count);
    }

    [Fact]
    public async Task A_wrong_password_is_unauthorized_and_not_in_the_message()
    {
        await using var server = ScriptedServer.Responding("hunter22", 401, "authentication failure for hunter22");
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromLogin("root@pam", "hunter22"),
            },
            TimeProvider.System
        );
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetVersionAsync(Cancellation));

        Assert.Equal(ProxmoxFailure.Unauthorized, failure.Kind);
        Assert.DoesNotContain("hunter22", failure.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_login_that_requires_a_second_factor_suggests_an_API_token()
    {
        await using var server = new ScriptedServer(TicketServer(() => "PVE:!tfa!%7B%22totp%22%3Atrue%7D:5FBE5C9B::x"));
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromLogin("root@pam", "secret"),
            },
            TimeProvider.System
        );
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetVersionAsync(Cancellation));

        Assert.Equal(ProxmoxFailure.Unauthorized, failure.Kind);
        Assert.Contains("API token", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_changed_token_file_is_read_again_after_a_401()
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, "jarvis@pve!watch=old\n", Cancellation);
        await using var server = new ScriptedServer(
            (request, connection) =>
                request.Headers["Authorization"].EndsWith("=new", StringComparison.Ordinal)
                    ? connection.SendJsonAsync(Version)
                    : connection.SendJsonAsync("", 401, "invalid token value!")
        );
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromTokenFile(file),
            },
            TimeProvider.System
        );

        await Assert.ThrowsAsync<ProxmoxException>(() => client.GetVersionAsync(Cancellation));
        Assert.Single(server.Requests);
        await File.WriteAllTextAsync(file, "jarvis@pve!watch=new\n", Cancellation);
        Assert.Equal("9.1.6", (await client.GetVersionAsync(Cancellation)).Version);
        File.Delete(file);
    }

    [Fact]
    public async Task A_missing_token_file_fails_without_a_request()
    {
        await using var server = ScriptedServer.Responding(Version);
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                Credential = ProxmoxCredential.FromTokenFile("/nowhere/token"),
            },
            TimeProvider.System
        );
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetVersionAsync(Cancellation));

        Assert.Equal(ProxmoxFailure.Unauthorized, failure.Kind);
        Assert.Contains("/nowhere/token", failure.Message, StringComparison.Ordinal);
        Assert.Empty(server.Requests);
    }

    [Theory]
    [InlineData("")]
    [InlineData("root@pam")]
    [InlineData("root@pam!x")]
    [InlineData("root!x=secret-value")]
    [InlineData("root@pam!x=secret-value;y")]
    public void A_malformed_token_is_rejected_without_echoing_it(string token)
    {
        var failure = Assert.Throws<ArgumentException>(() => ProxmoxCredential.FromToken(token));
        Assert.DoesNotContain("secret-value", failure.Message, StringComparison.Ordinal);
        Assert.Contains("user@realm!tokenid=secret", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_credential_does_not_print_its_secret()
    {
        Assert.DoesNotContain("hush", ProxmoxCredential.FromToken("a@pve!b=hush").ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "hush",
            ProxmoxCredential.FromLogin("a@pve", "hush").ToString(),
            StringComparison.Ordinal
        );
    }

    private static Func<ReceivedRequest, ServerConnection, Task> TicketServer(Func<string> ticket) =>
        (request, connection) =>
            connection.SendJsonAsync(
                request.Target.EndsWith("/access/ticket", StringComparison.Ordinal)
                    ? $$"""{"data":{"username":"root@pam","ticket":"{{ticket()}}","CSRFPreventionToken":"5FBE5C9B:csrf"} }"""
                : request.Method == "GET" ? Version
                : Started
            );
}
