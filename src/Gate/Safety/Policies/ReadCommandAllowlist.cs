using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>The kinds of tokens in a command pattern. The patterns refer to these members by name.</summary>
internal enum TokenKind
{
    Literal,
    Number,
    Name,
    Unit,
    Time,
    Text,
    Guest,
    Disk,
    Path,

    /// <summary>A path in /var/log. Whether a pattern matches another file would reveal its secrets letter by letter.</summary>
    Log,
}

/// <summary>
/// One allowed form of a read-only command: the program, its operands in order, and flags that can appear anywhere.
/// </summary>
internal sealed partial class CommandPattern
{
    private readonly string[] _operands;
    private readonly Dictionary<string, TokenKind?> _flags;

    /// <param name="text">
    /// A pattern such as <c>head -n:Number Path+</c>. Flags start with a dash, and a colon gives the kind of their
    /// value. <c>?</c> means optional, <c>*</c> any number, and <c>+</c> at least one. A leading <c>!</c> means that
    /// the command requires root.
    /// </param>
    public CommandPattern(string text)
    {
        AsRoot = text[0] == '!';
        Text = text.TrimStart('!');
        var words = Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        _operands = [.. words.Where(w => w[0] != '-')];
        _flags = words
            .Where(w => w[0] == '-')
            .Select(w => w.Split(':'))
            .ToDictionary(
                w => w[0],
                w => w.Length > 1 ? Enum.Parse<TokenKind>(w[1]) : (TokenKind?)null,
                StringComparer.Ordinal
            );
    }

    public string Text { get; }

    public bool AsRoot { get; }

    public string Program => _operands[0];

    public bool TakesPaths =>
        _operands.Any(operand => operand.TrimEnd('?', '*', '+') is nameof(TokenKind.Path) or nameof(TokenKind.Log));

    /// <summary>The program with its subcommands, such as <c>docker logs</c>.</summary>
    public string Command => string.Join(' ', _operands.TakeWhile(operand => !IsPlaceholder(operand)));

    /// <summary>The pattern in the notation of a manual page, such as <c>head [-n NUMBER] PATH...</c>.</summary>
    public string Usage => string.Join(' ', Text.Split(' ').Select(FormatWord));

    /// <summary>Returns the validated paths by word index, or null if the words do not match this pattern.</summary>
    public Dictionary<int, string>? Match(IReadOnlyList<string> words, PathPolicy pathPolicy)
    {
        List<int> operandIndexes = [];
        for (var i = 0; i < words.Count; i++)
        {
            if (i == 0 || words[i] is "" || words[i][0] != '-')
            {
                operandIndexes.Add(i);
            }
            else if (!TryConsumeFlag(words, ref i))
            {
                return null;
            }
        }

        Dictionary<int, string> paths = [];
        var next = 0;
        foreach (var operand in _operands)
        {
            var (min, max) = operand[^1] switch
            {
                '?' => (0, 1),
                '*' => (0, 20),
                '+' => (1, 20),
                _ => (1, 1),
            };
            var kind = Enum.TryParse<TokenKind>(operand.TrimEnd('?', '*', '+'), out var parsedKind)
                ? parsedKind
                : TokenKind.Literal;
            var matched = 0;
            while (
                matched < max
                && next < operandIndexes.Count
                && (
                    kind == TokenKind.Literal
                        ? words[operandIndexes[next]] == operand
                        : IsValidToken(kind, words[operandIndexes[next]])
                )
            )
            {
                if (kind is TokenKind.Path or TokenKind.Log)
                {
                    paths[operandIndexes[next]] = pathPolicy.ToRead(words[operandIndexes[next]]);
                }

                matched++;
                next++;
            }

            if (matched < min)
            {
                return null;
            }
        }

        return next == operandIndexes.Count ? paths : null;
    }

    /// <summary>Returns the words with each path replaced by its validated form.</summary>
    public static IReadOnlyList<string> ReplacePaths(IReadOnlyList<string> words, Dictionary<int, string> paths) =>
        [.. words.Select((w, i) => paths.GetValueOrDefault(i, w))];

    private static bool IsPlaceholder(string word) => char.IsAsciiLetterUpper(word[0]);

    private static string FormatWord(string word)
    {
        if (word[0] == '-')
        {
            return word.Split(':') is [var flag, var kind] ? $"[{flag} {kind.ToUpperInvariant()}]" : $"[{word}]";
        }

        var name = word.TrimEnd('?', '*', '+').ToUpperInvariant();
        return word[^1] switch
        {
            '?' => $"[{name}]",
            '*' => $"[{name}...]",
            '+' => $"{name}...",
            _ => IsPlaceholder(word) ? name : word,
        };
    }

    private bool TryConsumeFlag(IReadOnlyList<string> words, ref int i)
    {
        var (name, value) =
            words[i].Split('=', 2) is [var before, var after] && before.StartsWith("--", StringComparison.Ordinal)
                ? (before, after)
                : (words[i], null);
        if (_flags.TryGetValue(name, out var valueKind))
        {
            return valueKind is null
                ? value is null
                : IsValidToken(valueKind.Value, value ?? (++i < words.Count ? words[i] : ""));
        }

        // Several single-letter flags combined in one word.
        return value is null
            && name.Length > 2
            && name[1] != '-'
            && name.Skip(1)
                .All(letter => _flags.TryGetValue($"-{letter}", out var flagValueKind) && flagValueKind is null);
    }

    private static bool IsValidToken(TokenKind kind, string word) =>
        kind switch
        {
            TokenKind.Number => int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                && number <= 100_000,
            TokenKind.Name => NamePattern().IsMatch(word),
            TokenKind.Unit => ServiceUnit.TryParse(word, out _),
            TokenKind.Time => TimePattern().IsMatch(word),
            TokenKind.Guest => long.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
                && VmId.TryCreate(id, out _),
            TokenKind.Disk => DiskPattern().IsMatch(word),
            TokenKind.Log => word.StartsWith("/var/log/", StringComparison.Ordinal)
                && !word.Contains("..", StringComparison.Ordinal),
            _ => word.Length > 0,
        };

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_.:@/+\-]{0,199}\z")]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9:+. \-]{0,40}\z")]
    private static partial Regex TimePattern();

    [GeneratedRegex(@"\A/dev/(?:sd[a-z]{1,2}|nvme\d{1,2}(?:n\d{1,2})?|disk/by-id/[A-Za-z0-9_.:\-]{1,120})\z")]
    private static partial Regex DiskPattern();
}

/// <summary>The allowlist of read-only commands.</summary>
internal static class ReadCommandAllowlist
{
    private static readonly CommandPattern[] Patterns =
    [
        .. new[]
        {
            "df -h -H -T -i -k -m -l --total Path*",
            "free -b -k -m -g -h -t -w",
            "uptime -p -s",
            "uname -a -r -m -n -s -v",
            "hostname -f -s -I",
            "date -u -R",
            "id -u -g -n Name?",
            "nproc",
            "who -a -b",
            "w -h -s",
            "last -n:Number -a",
            "vmstat -s -w Number? Number?",
            "lscpu",
            "lsblk -a -f -m -p -S -t",
            "lspci -v -k -nn",
            "lsusb -t",
            "lsmod",
            "sensors -A -u",
            "numastat -m",
            "ps aux",
            "ps -e -f -l -H --sort:Name",
            "top -b -n:Number -o:Name",
            "hostnamectl",
            "timedatectl",
            "timedatectl status",
            "chronyc tracking",
            "chronyc sources",
            "ls -l -a -A -h -t -r -S -1 -d -n Path+",
            "cat -n Path+",
            // Only whole lines, because the redactor cannot recognize a part of a secret.
            "head -n:Number Path+",
            "tail -n:Number Path+",
            "wc -l -w -c Path+",
            "stat -L Path+",
            "du -s -h -x -c -d:Number Path+",
            "grep -i -n -c -v -w -E -F -m:Number -A:Number -B:Number -C:Number Text Log+",
            "journalctl -u:Unit -n:Number -p:Name -k -b -r --since:Time --until:Time --no-pager --disk-usage -t:Name",
            "!dmesg -T -x --level:Name",
            "systemctl status --no-pager -n:Number Unit",
            "systemctl is-active Unit+",
            "systemctl is-enabled Unit+",
            "systemctl is-failed Unit*",
            "systemctl is-system-running",
            "systemctl list-units --failed --all --type:Name --state:Name --no-pager",
            "systemctl list-timers --all --no-pager",
            "systemctl --failed --no-pager",
            "ip -br -4 -6 -s addr",
            "ip -br -4 -6 -s a",
            "ip -br -s link",
            "ip -4 -6 route",
            "ip -4 -6 neigh",
            "ss -t -u -l -n -a -s -4 -6",
            "zpool status -v -x Name?",
            "zpool list -v Name?",
            "zfs list -t:Name -r Name?",
            "lvs",
            "vgs",
            "pvs",
            "nvme list",
            "!smartctl -a -x -H -i -A -l:Name Disk",
            "!qm list",
            "!qm config Guest",
            "!qm status Guest",
            "!pct list",
            "!pct config Guest",
            "!pct status Guest",
            "pveversion -v",
            "!pvesm status",
            "!pvecm status",
            "!pvecm nodes",
            "ha-manager status",
            "pvesr status",
            "ceph -s",
            "ceph status",
            "ceph health",
            "ceph health detail",
            "ceph df",
            "ceph osd tree",
            "apt list --upgradable --installed Name?",
            "apt-cache policy Name",
            "dpkg -l Name?",
            "docker ps -a",
            "docker stats --no-stream",
            "docker images",
            "docker logs --tail:Number Name",
        }.Select(text => new CommandPattern(text)),
    ];

    public static IEnumerable<string> ProgramNames => Patterns.Select(f => f.Program).Distinct();

    public static IEnumerable<string> Commands => Patterns.Select(pattern => pattern.Command).Distinct();

    public static IReadOnlyList<CommandPattern> GetPatterns(string program) =>
        [.. Patterns.Where(f => f.Program == program)];
}
