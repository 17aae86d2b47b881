using System.ComponentModel.DataAnnotations;

namespace Jarvis.Integrations.Hosts;

/// <summary>SSH terminals on nodes and in containers, and guest consoles through Proxmox.</summary>
public sealed class TerminalOptions
{
    internal const string Section = "Terminal";

    /// <summary>The maximum number of open terminals per user.</summary>
    [Range(1, 100)]
    public int PerPerson { get; set; } = 8;

    /// <summary>The maximum number of open terminals in total.</summary>
    [Range(1, 1_000)]
    public int InAll { get; set; } = 32;

    /// <summary>Minutes without input or output after which a terminal is closed.</summary>
    [Range(1, 1_440)]
    public int IdleMinutes { get; set; } = 30;

    /// <summary>Hours after which the password must be entered again to open a terminal.</summary>
    [Range(1, 720)]
    public int PasswordHours { get; set; } = 12;

    /// <summary>
    /// Records terminal output, but not input, as <c>terminals/*.cast</c> (asciicast v2) in the data folder. If the
    /// recording cannot be written, no terminal opens.
    /// </summary>
    public bool Record { get; set; }

    /// <summary>The maximum size of one recording, in megabytes. Later output is not recorded.</summary>
    [Range(1, 1_000)]
    public int RecordingMegabytes { get; set; } = 20;

    /// <summary>The maximum total size of all recordings, in megabytes. The oldest are deleted first.</summary>
    [Range(1, 1_000_000)]
    public int RecordingsMegabytes { get; set; } = 1_000;
}
