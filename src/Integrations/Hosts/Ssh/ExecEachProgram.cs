namespace Jarvis.Integrations.Hosts;

/// <summary>
/// A program on each node that runs one script in several containers, so that sudo logs one command instead of one for
/// each container. It allows nothing beyond the rule for <c>pct exec</c>.
/// </summary>
internal static class ExecEachProgram
{
    public const string Path = "/usr/local/sbin/jarvis-exec-each";

    [Limit("Time for each container in one call of the SSH helper")]
    public const int TimeoutSeconds = 75;

    [Limit("Output of each container in one call of the SSH helper")]
    public const int MaxOutputBytes = 256 * 1024;

    /// <summary>
    /// Takes VMIDs as arguments and the script as input, and prints a line for each container: its VMID, and its output
    /// in Base64. A container writes only to a pipe of its own, so it cannot forge the line of another.
    /// </summary>
    public static IReadOnlyList<string> Lines { get; } =
    [
        "#!/bin/sh",
        "script=$(cat)",
        "for id; do",
        "case $id in *[!0-9]*) exit 2 ;; esac",
        $"output=$(printf %s \"$script\" | timeout -s KILL {TimeoutSeconds} pct exec \"$id\" -- sh -s 2>/dev/null |",
        $"timeout {TimeoutSeconds} head -c {MaxOutputBytes} | base64 -w0)",
        "echo \"$id $output\"",
        "done",
    ];
}
