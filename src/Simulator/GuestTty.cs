using System.Globalization;
using System.Text;

namespace Jarvis.Simulator;

/// <summary>The text console of a guest as one person sees it: a shell in which root is signed in already.</summary>
internal sealed class GuestTty(VirtualCluster cluster, VirtualGuest guest)
{
    private const int LongestLine = 4096;
    private readonly DateTimeOffset? started = guest.StartedAt;
    private readonly Decoder decoder = Encoding.UTF8.GetDecoder();
    private readonly StringBuilder line = new();
    private int escape;

    public int Columns { get; set; } = 80;
    public int Rows { get; set; } = 20;

    /// <summary>False once the guest has stopped or was started anew.</summary>
    public bool Lives => guest.Running && guest.StartedAt == started;

    private string Prompt => $"root@{guest.Name}:~# ";

    private string Port => guest.Kind == GuestKind.Qemu ? "ttyS0" : "tty1";

    /// <summary>What Proxmox says in place of a console; null where there is one.</summary>
    public string? Trouble()
    {
        if (guest.Kind == GuestKind.Lxc)
        {
            return guest.Running ? null : $"lxc-console: {guest.VmId}: {guest.VmId} is not running\r\n";
        }

        return !Enumerable.Range(0, 4).Any(n => guest.Config[string.Create(null, $"serial{n}")] == "socket")
                ? "unable to find a serial interface\r\n"
            : guest.Running ? null
            : $"VM {guest.VmId} not running\r\n";
    }

    public string Greet() =>
        (guest.Kind == GuestKind.Qemu ? "starting serial terminal on interface serial0\r\n" : "")
        + $"\r\n{VirtualCluster.OsOf(guest).PrettyName} {guest.Name} {Port}\r\n\r\n{Prompt}";

    /// <summary>What the console says to what is typed; nothing while the guest hangs or is paused.</summary>
    public string Type(ReadOnlySpan<byte> typed)
    {
        var letters = new char[decoder.GetCharCount(typed, flush: false)];
        decoder.GetChars(typed, letters, flush: false);
        var said = new StringBuilder();
        if (guest.HungSince is null && guest.PausedAt is null && guest.Stall is null)
        {
            foreach (var letter in letters)
            {
                Press(letter, said);
            }
        }

        return said.ToString();
    }

    private void Press(char letter, StringBuilder said)
    {
        // Cursor keys and the like: ESC, a bracket, and all up to a letter.
        if (escape > 0)
        {
            escape =
                escape == 1 && letter is '[' or 'O' || escape == 2 && !char.IsAsciiLetter(letter) && letter != '~'
                    ? 2
                    : 0;
            return;
        }

        switch (letter)
        {
            case '\e':
                escape = 1;
                break;
            case '\r' or '\n':
                said.Append("\r\n").Append(Run(line.ToString())).Append(Prompt);
                line.Clear();
                break;
            case '\u0003':
                said.Append("^C\r\n").Append(Prompt);
                line.Clear();
                break;
            case '\u0004' when line.Length == 0:
                said.Append("logout\r\n").Append(Greet());
                break;
            case '\b' or '\u007f' when line.Length > 0:
                line.Length--;
                said.Append("\b \b");
                break;
            case >= ' ' and not '\u007f' when line.Length < LongestLine:
                line.Append(letter);
                said.Append(letter);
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
                return "logout\r\n" + Greet();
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
