using System.Net;

namespace Jarvis.Simulator;

/// <summary>
/// What to simulate and where to listen. If neither a user nor a token is set, the host generates a token.
/// </summary>
public sealed record SimulatorOptions
{
    /// <summary>homelab, three-nodes or fleet.</summary>
    public string Scenario { get; init; } = "homelab";

    /// <summary>Number of nodes; only with the fleet.</summary>
    public int? Nodes { get; init; }

    /// <summary>Number of guests over all nodes; only with the fleet.</summary>
    public int? Guests { get; init; }

    /// <summary>
    /// The address of the first node. The other nodes use the following addresses. Port 0 selects a port that is free
    /// on all of them.
    /// </summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 8006);

    /// <summary>Port of the admin API on 127.0.0.1; null: none, 0: chosen by the system.</summary>
    public int? AdminPort { get; init; }

    /// <summary>Port of a simulated Proxmox Backup Server on 127.0.0.1; null: none, 0: chosen by the system.</summary>
    public int? PbsPort { get; init; }

    /// <summary>Port of a simulated NUT server on 127.0.0.1; null: none, 0: chosen by the system.</summary>
    public int? NutPort { get; init; }

    /// <summary>A user with all privileges, such as root@pam. Requires a password.</summary>
    public string? User { get; init; }

    public string? Password { get; init; }

    /// <summary><c>pveum</c> commands to run at the start; see <see cref="SimulatorHost.RunPveum"/>.</summary>
    public string? PveumCommands { get; init; }

    /// <summary>A token with its owner's privileges: USER@REALM!ID=UUID.</summary>
    public string? Token { get; init; }

    /// <summary>The Proxmox VE version to simulate: 7, 8, 9 or a release such as 8.1.4; null: the scenario's.</summary>
    public string? Version { get; init; }

    /// <summary>A file written by <c>jarvis doctor --report</c>, to serve read-only in place of a scenario.</summary>
    public string? ReplayFile { get; init; }

    /// <summary>Which cluster of <see cref="ReplayFile"/> to serve, counted from 1.</summary>
    public int ReplayCluster { get; init; } = 1;

    public int Seed { get; init; } = 1;

    /// <summary>How many times faster the cluster's clock runs than the host's clock.</summary>
    public double Speed { get; init; } = 1;

    /// <summary>The time at which the cluster's clock and the host's clock agree. Null uses the start time.</summary>
    public DateTimeOffset? ClockOrigin { get; init; }

    /// <summary>Lets the times of backup jobs pass without a run, so that a test does not depend on the time of day.</summary>
    public bool SkipScheduledBackups { get; init; }

    /// <summary>
    /// Fits a power cut into about a minute: nodes boot, guests shut down and HA disarms much faster, guests have no
    /// start delays, pvestatd reports every second, and the UPS has a small battery.
    /// </summary>
    public bool IsQuick { get; init; }

    /// <summary>
    /// The time zone that the nodes report. Null is Europe/Berlin, which tests the conversion of times. Backup jobs and
    /// their history are always in UTC, so their times match their schedules only with that zone.
    /// </summary>
    public string? TimeZone { get; init; }

    /// <summary>Serves all nodes at the first address.</summary>
    public bool SingleEndpoint { get; init; }

    /// <summary>
    /// Where the CA and node keys are stored. Null keeps the keys in memory, and the CA certificate in a temporary
    /// folder that is deleted when the host is disposed.
    /// </summary>
    public string? DataFolder { get; init; }

    /// <summary>How long a 401 response is delayed.</summary>
    public TimeSpan UnauthorizedDelay { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>UDP port for Wake-on-LAN packets on 127.0.0.1; null: none, 0: chosen by the system.</summary>
    public int? WakePort { get; init; }

    /// <summary>
    /// Times delayed responses and the checks of the listeners. Real time, however fast the cluster's own clock runs.
    /// </summary>
    public TimeProvider TransportClock { get; init; } = TimeProvider.System;

    /// <summary>The real time after which an idle connection is closed. The default is that of pveproxy.</summary>
    public TimeSpan KeepAliveTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a node waits for a hung node before it returns 596.</summary>
    public TimeSpan ProxyTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Lets termproxy open a local shell, which runs as the user "nobody" if the simulator runs as root.
    /// </summary>
    public bool Terminal { get; init; }

    /// <summary>
    /// A VNC server on loopback that serves the graphical console of every guest. Null uses the built-in screen.
    /// </summary>
    public IPEndPoint? VncServer { get; init; }

    /// <summary>The eight-character password of <see cref="VncServer"/>, which vncproxy returns.</summary>
    public string? VncPassword { get; init; }
}
