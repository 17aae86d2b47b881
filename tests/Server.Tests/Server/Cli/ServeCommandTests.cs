using System.Globalization;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class ServeCommandTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task SIGTERM_during_startup_shuts_down_in_order()
    {
        using var server = new JarvisProcess([
            "serve",
            "--port=0",
            "--data",
            _folder.File("data"),
            "--Logging:LogLevel:Microsoft.Extensions.Hosting=Debug",
        ]);
        await server.WaitForLineAsync("Hosting starting");

        await server.TerminateAsync();

        var run = await server.WaitForExitAsync();
        Assert.Equal((0, ""), (run.Code, run.Error));
        Assert.Contains("Hosting stopped", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("Exception", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task All_addresses_means_IPv4_where_IPv6_is_disabled()
    {
        using var server = new JarvisProcess(
            ["serve", "--listen=[::]:0", "--data", _folder.File("data")],
            ("DOTNET_SYSTEM_NET_DISABLEIPV6", "1")
        );

        Assert.Contains(
            "https://0.0.0.0:",
            await server.WaitForLineAsync("Now listening on"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_port_that_needs_a_privilege_exits_with_the_code_that_prevents_a_restart()
    {
        var firstFreePort = await File.ReadAllTextAsync(
            "/proc/sys/net/ipv4/ip_unprivileged_port_start",
            TestContext.Current.CancellationToken
        );
        Assert.SkipWhen(
            int.Parse(firstFreePort, CultureInfo.InvariantCulture) <= 443,
            "Every user may listen on port 443 here."
        );
        using var server = new JarvisProcess(["serve", "--port=443", "--data", _folder.File("data")]);

        var run = await server.WaitForExitAsync();

        Assert.Equal(78, run.Code);
        Assert.Contains("CAP_NET_BIND_SERVICE", run.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("BackgroundService failed", run.Output, StringComparison.Ordinal);
    }
}
