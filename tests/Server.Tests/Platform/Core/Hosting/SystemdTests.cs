using System.Net;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Hosting.Systemd;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class SystemdTests
{
    private const int ProcessId = 42;

    [Theory]
    [InlineData(HttpStatusCode.OK, true)]
    [InlineData(HttpStatusCode.TooManyRequests, true)]
    [InlineData(HttpStatusCode.InternalServerError, false)]
    [InlineData(null, false)]
    public async Task The_watchdog_sends_a_keep_alive_only_when_the_server_responds(HttpStatusCode? status, bool sent)
    {
        var notifier = new RecordingNotifier();
        using var watchdog = new SystemdWatchdog(
            notifier,
            TimeSpan.FromMinutes(2),
            _ => Task.FromResult(status ?? throw new HttpRequestException("No response.")),
            TimeProvider.System,
            NullLogger<SystemdWatchdog>.Instance,
            new(TimeProvider.System, NullLogger<WorkerSupervisor>.Instance)
        );

        await watchdog.CheckAsync(TestContext.Current.CancellationToken);

        string[] expected = sent ? ["WATCHDOG=1"] : [];
        Assert.Equal(expected, notifier.States);
    }

    [Theory]
    [InlineData("/run/systemd/notify", "42", true)]
    [InlineData("/run/systemd/notify", null, true)]
    [InlineData("/run/systemd/notify", "7", false)]
    [InlineData("", "42", false)]
    [InlineData(null, null, false)]
    public void Only_the_process_that_systemd_started_notifies_it(string? socket, string? startedProcess, bool expected)
    {
        var environment = new Dictionary<string, string?>
        {
            ["NOTIFY_SOCKET"] = socket,
            ["SYSTEMD_EXEC_PID"] = startedProcess,
        };

        Assert.Equal(expected, SystemdSetup.ExpectsNotifications(name => environment[name], ProcessId));
    }

    [Theory]
    [InlineData("120000000", "42", 120.0)]
    [InlineData("120000000", null, 120.0)]
    [InlineData("9223372036854775807", null, 86_400.0)]
    [InlineData("120000000", "7", null)]
    [InlineData("0", null, null)]
    [InlineData("2min", null, null)]
    [InlineData(null, null, null)]
    public void The_watchdog_timeout_comes_from_the_unit(string? microseconds, string? watchedProcess, double? seconds)
    {
        var environment = new Dictionary<string, string?>
        {
            ["WATCHDOG_USEC"] = microseconds,
            ["WATCHDOG_PID"] = watchedProcess,
        };

        Assert.Equal(seconds, SystemdSetup.GetWatchdogTimeout(name => environment[name], ProcessId)?.TotalSeconds);
    }

    private sealed class RecordingNotifier : ISystemdNotifier
    {
        public List<string> States { get; } = [];

        public bool IsEnabled => true;

        public void Notify(ServiceState state) => States.Add(state.ToString());
    }
}
