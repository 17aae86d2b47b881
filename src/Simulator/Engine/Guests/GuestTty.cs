using System.Globalization;
using System.Text;

namespace Jarvis.Simulator.Engine;

/// <summary>One session on a guest's text console: a shell in which root is already logged in.</summary>
internal sealed class GuestTty(VirtualCluster cluster, VirtualGuest guest, bool isDisplay = false)
{
    private const int MaxLineLength = 4096;
    private readonly DateTimeOffset? started = guest.StartedAt;
    private readonly Decoder decoder = Encoding.UTF8.GetDecoder();
    private readonly StringBuilder line = new();
    private int escapeState;

    public int Columns { get; set; } = 80;
    public int Rows { get; set; } = 20;

    /// <summary>False once the guest has stopped or restarted.</summary>
    public bool IsAlive => guest.Running && guest.StartedAt == started;

    private string Prompt => $"root@{guest.Name}:~# ";

    private bool IsSerial => guest.Kind == GuestKind.Qemu && !isDisplay;

    private string Port => IsSerial ? "ttyS0" : "tty1";

    /// <summary>
    /// Returns the error that Proxmox prints instead of a console, or null if the console is available.
    /// </summary>
    public string? GetError()
    {
        if (guest.Kind == GuestKind.Lxc)
        {
            return guest.Running ? null : $"lxc-console: {guest.VmId}: {guest.VmId} is not running\r\n";
        }

        if (!Enumerable.Range(0, 4).Any(n => guest.Config[string.Create(null, $"serial{n}")] == "socket"))
        {
            return "unable to find a serial interface\r\n";
        }

        return guest.Running ? null : $"VM {guest.VmId} not running\r\n";
    }

    public string GetBanner() =>
        (IsSerial ? "starting serial terminal on interface serial0\r\n" : "")
        + $"\r\n{GuestAgentService.GetGuestOs(guest).PrettyName} {guest.Name} {Port}\r\n\r\n{Prompt}";

    /// <summary>Returns the console's output for the typed input. Empty while the guest is hung or paused.</summary>
    public string HandleInput(ReadOnlySpan<byte> input)
    {
        var characters = new char[decoder.GetCharCount(input, flush: false)];
        decoder.GetChars(input, characters, flush: false);
        var echo = new StringBuilder();
        if (guest.HungSince is null && guest.PausedAt is null && guest.HaltReason is null)
        {
            foreach (var character in characters)
            {
                HandleKey(character, echo);
            }
        }

        return echo.ToString();
    }

    private void HandleKey(char character, StringBuilder echo)
    {
        // Skips escape sequences such as cursor keys: ESC, a bracket, and everything up to a letter.
        if (escapeState > 0)
        {
            escapeState =
                escapeState == 1 && character is '[' or 'O'
                || escapeState == 2 && !char.IsAsciiLetter(character) && character != '~'
                    ? 2
                    : 0;
            return;
        }

        switch (character)
        {
            case '\e':
                escapeState = 1;
                break;
            case '\r' or '\n':
                echo.Append("\r\n").Append(Run(line.ToString())).Append(Prompt);
                line.Clear();
                break;
            case '\u0003':
                echo.Append("^C\r\n").Append(Prompt);
                line.Clear();
                break;
            case '\u0004' when line.Length == 0:
                echo.Append("logout\r\n").Append(GetBanner());
                break;
            case '\b' or '\u007f' when line.Length > 0:
                line.Length--;
                echo.Append("\b \b");
                break;
            case >= ' ' and not '\u007f' when line.Length < MaxLineLength:
                line.Append(character);
                echo.Append(character);
                break;
        }
    }

    private string Run(string text)
    {
        var words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        switch (words)
        {
            case []:
                return "";
            case ["exit" or "logout"]:
                return "logout\r\n" + GetBanner();
            case ["clear"]:
                return "\e[H\e[2J";
            case ["tty"]:
                return $"/dev/{Port}\r\n";
            case ["stty", "size"]:
                return string.Create(CultureInfo.InvariantCulture, $"{Rows} {Columns}\r\n");
            default:
                var (_, output, errors) = new GuestShell(cluster, guest).Run(words, "");
                return (output + errors).Replace("\n", "\r\n", StringComparison.Ordinal);
        }
    }
}
