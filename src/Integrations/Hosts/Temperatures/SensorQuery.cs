using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>The slow sources that one run of <c>read-sensors.sh</c> reads in addition to the kernel's sensor chips.</summary>
/// <param name="Disks">Kernel names, such as <c>sda</c>.</param>
/// <param name="Ipmi">Whether to query the management controller.</param>
internal sealed record SensorQuery(IReadOnlyList<string> Disks, bool Ipmi)
{
    private static readonly string Script = LoadScript();

    /// <summary>The commands that the script runs as root, apart from smartctl. Each has its own sudo rule.</summary>
    public static IReadOnlyList<string> SudoRules { get; } =
    ["/usr/bin/ipmitool dcmi power reading", "/usr/bin/ipmitool sdr type Fan"];

    /// <summary>The script's arguments after its root folder.</summary>
    public IReadOnlyList<string> Parts => Ipmi ? [.. Disks, "ipmi"] : Disks;

    /// <param name="root">The folder that contains <c>sys</c> and <c>dev</c>. Empty except in tests.</param>
    public RemoteCommand ToCommand(string root = "") =>
        new(["sh", "-c", Script, "read-sensors", root, .. Parts])
        {
            Timeout = TimeSpan.FromSeconds(15 + 4 * Disks.Count + (Ipmi ? 16 : 0)),
        };

    private static string LoadScript() => EmbeddedText.Read(typeof(SensorQuery), "read-sensors.sh");
}
