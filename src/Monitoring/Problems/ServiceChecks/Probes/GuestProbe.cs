using System.Globalization;

namespace Jarvis.Monitoring.Problems;

/// <summary>Builds the read-only commands of systemd and Docker checks, and interprets their output.</summary>
internal static class GuestProbe
{
    private const string DockerFormat = "{{.State.Status}} {{if .State.Health}}{{.State.Health.Status}}{{end}}";

    /// <summary>
    /// docker waits forever for a hung daemon, and the guest agent cannot terminate it, so each run would leave a
    /// process behind without <c>timeout</c>. systemctl has its own timeout.
    /// </summary>
    public static string[] GetCommand(ServiceCheckSettings settings)
    {
        var seconds = settings.TimeoutSeconds.ToString(CultureInfo.InvariantCulture);
        return settings.Kind is ServiceCheckKind.Systemd
            ? ["systemctl", "is-active", settings.Target]
            : ["timeout", seconds, "docker", "container", "inspect", "--format", DockerFormat, settings.Target];
    }

    /// <summary>Only known states reach the message, because the guest controls the output.</summary>
    public static ProbeResult Parse(ServiceCheckKind kind, GuestProbeOutput result) =>
        kind is ServiceCheckKind.Systemd ? ParseUnit(result) : ParseContainer(result);

    private static ProbeResult ParseUnit(GuestProbeOutput result) =>
        result.Output.Trim() switch
        {
            "active" or "reloading" or "refreshing" when result.ExitCode == 0 => ProbeResult.Pass(
                "The unit is active."
            ),
            "failed" => ProbeResult.Fail("The unit has failed."),
            "inactive" or "unknown" => ProbeResult.Fail("The unit is inactive or does not exist."),
            ("activating" or "deactivating" or "maintenance") and var state => ProbeResult.Fail(
                $"The unit's state is {state}."
            ),
            _ => ProbeResult.Unknown("systemctl reported no state. Check that the guest uses systemd."),
        };

    private static ProbeResult ParseContainer(GuestProbeOutput result) =>
        result.Output.Trim().Split(' ') switch
        {
            ["running"] or ["running", "healthy" or "none"] when result.ExitCode == 0 => ProbeResult.Pass(
                "The container is running."
            ),
            ["running", "unhealthy"] => ProbeResult.Fail("The container is unhealthy."),
            ["running", "starting"] => ProbeResult.Fail("The container's health check has not passed yet."),
            [("created" or "paused" or "restarting" or "removing" or "exited" or "dead") and var state, ..] =>
                ProbeResult.Fail($"The container's state is {state}."),
            _ when HasError(result, "no such container") => ProbeResult.Fail("The container does not exist."),
            _ when HasError(result, "cannot connect to the docker")
                    || HasError(result, "failed to connect to the docker") => ProbeResult.Fail(
                "The Docker daemon is not running."
            ),
            _ => ProbeResult.Unknown("docker reported no state. Check that Docker is installed in the guest."),
        };

    private static bool HasError(GuestProbeOutput result, string text) =>
        result.Errors.Contains(text, StringComparison.OrdinalIgnoreCase);
}
