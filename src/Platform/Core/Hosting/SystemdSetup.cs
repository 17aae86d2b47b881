using System.Globalization;
using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.Hosting.Systemd;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>Readiness notification, the watchdog and journal priorities for a unit with <c>Type=notify</c>.</summary>
internal static class SystemdSetup
{
    private const long MinWatchdogMicroseconds = 4_000;

    /// <summary>Does nothing unless a service manager expects notifications from this process.</summary>
    public static void AddSystemdIntegration(this WebApplicationBuilder builder)
    {
        // The library's AddSystemd() looks at the parent process in /proc, which ProtectProc=invisible hides.
        if (!ExpectsNotifications(Environment.GetEnvironmentVariable, Environment.ProcessId))
        {
            return;
        }

        var services = builder.Services;
        services.AddSingleton<ISystemdNotifier, SystemdNotifier>();
        if (builder.Configuration["Logging:Console:FormatterName"] is null)
        {
            services.Configure<ConsoleLoggerOptions>(o => o.FormatterName = ConsoleFormatterNames.Systemd);
        }

        if (GetWatchdogTimeout(Environment.GetEnvironmentVariable, Environment.ProcessId) is { } timeout)
        {
            services.AddHostedService(s => new SystemdWatchdog(
                s.GetRequiredService<ISystemdNotifier>(),
                timeout,
                cancellationToken => ProbeAsync(s, cancellationToken),
                TimeProvider.System,
                s.GetRequiredService<ILogger<SystemdWatchdog>>(),
                s.GetRequiredService<WorkerSupervisor>()
            ));
        }
    }

    internal static bool ExpectsNotifications(Func<string, string?> environment, int processId) =>
        !string.IsNullOrEmpty(environment("NOTIFY_SOCKET")) && IsAddressee(environment("SYSTEMD_EXEC_PID"), processId);

    internal static TimeSpan? GetWatchdogTimeout(Func<string, string?> environment, int processId) =>
        IsAddressee(environment("WATCHDOG_PID"), processId)
        && long.TryParse(environment("WATCHDOG_USEC"), NumberStyles.None, CultureInfo.InvariantCulture, out var usec)
        && usec >= MinWatchdogMicroseconds
            ? TimeSpan.FromMicroseconds(Math.Min(usec, TimeSpan.MicrosecondsPerDay))
            : null;

    /// <summary>A child process inherits the variables. systemd names the process that they are meant for.</summary>
    private static bool IsAddressee(string? namedProcess, int processId) =>
        string.IsNullOrEmpty(namedProcess) || namedProcess == processId.ToString(CultureInfo.InvariantCulture);

    private static Task<HttpStatusCode> ProbeAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        // The bound address, because Server:Port may be 0.
        var bound = services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()?.Addresses;
        var url = new Uri(bound?.FirstOrDefault() ?? throw new HttpRequestException("The server is not listening."));
        var address = services.GetRequiredService<IOptions<ServerOptions>>().Value.Listen ?? IPAddress.Loopback;
        return LocalHealthClient.GetStatusAsync(
            new IPEndPoint(address, url.Port),
            url.Scheme == Uri.UriSchemeHttps,
            LocalHealthClient.LivePath,
            cancellationToken
        );
    }
}
