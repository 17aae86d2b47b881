using System.Globalization;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>Builds the commands for a discovered app. Its name is validated, and is one argument after <c>--</c>.</summary>
internal static class AppCommands
{
    private const int KilledExitCode = 137;

    /// <exception cref="WrongStateException">The app has no service, or its name is not safe.</exception>
    public static string[] ReadLogs(GuestApp app, int lines)
    {
        var count = lines.ToString(CultureInfo.InvariantCulture);
        var (kind, name) = GetTarget(app);
        return kind switch
        {
            AppKind.Docker => ["docker", "logs", "--timestamps", "--tail", count, "--", name],
            AppKind.Podman => ["podman", "logs", "--timestamps", "--tail", count, "--", name],
            // The unit is the value of an option, so it cannot follow "--".
            AppKind.Systemd => ["journalctl", "-u", name, "-n", count, "-o", "short-iso", "--no-pager", "--quiet"],
            _ => ["tail", "-n", count, "--", $"/var/log/{name}.log"],
        };
    }

    /// <exception cref="WrongStateException">The app has no service, its name is not safe, or a restart cannot work.</exception>
    public static string[] Restart(GuestApp app)
    {
        if (app.Container?.SwarmSlot is { } slot)
        {
            throw new WrongStateException(
                "Docker Swarm manages this app, and a restart of its container would start a second copy. On a manager, "
                    + $"run: docker service update --force {RequireSafe(slot[..Math.Max(slot.LastIndexOf('.'), 0)])}",
                "app"
            );
        }

        var (kind, name) = GetRestartTarget(app);
        if (kind is AppKind.Docker && app.Container?.Status is "dead")
        {
            throw new WrongStateException(
                $"Docker cannot start {name}, because it failed to remove that container. Run docker rm {name} in the guest, and create it again.",
                "app"
            );
        }

        return kind switch
        {
            AppKind.Docker => ["docker", "restart", "--", name],
            AppKind.Podman => ["podman", "restart", "--", name],
            AppKind.Systemd => ["systemctl", "restart", "--", name],
            // Debian's OpenRC cannot stop a service whose process is gone, so its state is reset instead.
            _ when app.Service?.Status is ServiceStatus.Failed => ["rc-service", "--", name, "zap", "start"],
            _ => ["rc-service", "--", name, "restart"],
        };
    }

    /// <summary>Returns the command that resets systemd's start limit, or null if the app does not need it.</summary>
    public static string[]? ResetStartLimit(GuestApp app) =>
        !app.IsRunning() && GetRestartTarget(app) is (AppKind.Systemd, var unit)
            ? ["systemctl", "reset-failed", "--", unit]
            : null;

    public static void RequireSuccess(CommandOutput result, string problem)
    {
        if (result.ExitCode != 0)
        {
            var output = NodeShellService.Tail((result.Output + result.Errors).Trim().ReplaceLineEndings(" "));
            throw new ShellFailedException(
                result.ExitCode is KilledExitCode
                    ? $"{problem}: the command did not finish in time."
                    : $"{problem}. Output: {output}"
            );
        }
    }

    /// <summary>systemd removes the container of a unit when it stops, so Podman cannot restart it.</summary>
    private static (AppKind Kind, string Name) GetRestartTarget(GuestApp app) =>
        app.Container?.Unit is { } unit ? (AppKind.Systemd, RequireSafe(unit)) : GetTarget(app);

    private static (AppKind Kind, string Name) GetTarget(GuestApp app)
    {
        if (app.Container is { } container)
        {
            return (container.Kind, RequireSafe(container.Name));
        }

        // Other units, such as poweroff.target, are never apps.
        return
            app.Service is { } service
            && (service.Kind is AppKind.Openrc || service.Name.EndsWith(".service", StringComparison.Ordinal))
            ? (service.Kind, RequireSafe(service.Name))
            : throw new WrongStateException("No service was found for this app.", "app");
    }

    private static string RequireSafe(string name) =>
        AppText.IsSafeName(name)
            ? name
            : throw new WrongStateException(
                "The app's name has characters that Jarvis does not pass to a command. Use the guest's console.",
                "app"
            );
}
