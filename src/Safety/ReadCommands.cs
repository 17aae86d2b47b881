using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>What a word of a command may be.</summary>
internal enum Word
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
}

/// <summary>One way to write a command that only reads: the program, what follows it in this order, and what may stand anywhere.</summary>
internal sealed partial class CommandForm
{
    private readonly string[] _steps;
    private readonly Dictionary<string, Word?> _flags;

    /// <param name="text">As <c>head -n:Number Path+</c>: flags with a dash, after a colon what a flag takes; <c>?</c> for one or none, <c>*</c> for any
    /// number, <c>+</c> for at least one. A <c>!</c> before it says that only root is told.</param>
    public CommandForm(string text)
    {
        AsRoot = text[0] == '!';
        Text = text.TrimStart('!');
        var words = Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        _steps = [.. words.Where(w => w[0] != '-')];
        _flags = words
            .Where(w => w[0] == '-')
            .Select(w => w.Split(':'))
            .ToDictionary(w => w[0], w => w.Length > 1 ? Enum.Parse<Word>(w[1]) : (Word?)null, StringComparer.Ordinal);
    }

    public string Text { get; }

    public bool AsRoot { get; }

    public string Program => _steps[0];

    /// <summary>The places of paths among the words, and what they are; null when the words are not of this form.</summary>
    public Dictionary<int, string>? Fits(IReadOnlyList<string> words, PathPolicy files)
    {
        List<int> plain = [];
        for (var i = 0; i < words.Count; i++)
        {
            if (i == 0 || words[i] is "" || words[i][0] != '-')
            {
                plain.Add(i);
            }
            else if (!IsFlag(words, ref i))
            {
                return null;
            }
        }

        Dictionary<int, string> paths = [];
        var next = 0;
        foreach (var step in _steps)
        {
            var (least, most) = step[^1] switch
            {
                '?' => (0, 1),
                '*' => (0, 20),
                '+' => (1, 20),
                _ => (1, 1),
            };
            var kind = Enum.TryParse<Word>(step.TrimEnd('?', '*', '+'), out var named) ? named : Word.Literal;
            var taken = 0;
            while (
                taken < most
                && next < plain.Count
                && (kind == Word.Literal ? words[plain[next]] == step : Is(kind, words[plain[next]]))
            )
            {
                if (kind == Word.Path)
                {
                    paths[plain[next]] = files.ToRead(words[plain[next]]);
                }

                (taken, next) = (taken + 1, next + 1);
            }

            if (taken < least)
            {
                return null;
            }
        }

        return next == plain.Count ? paths : null;
    }

    /// <summary>The words with the paths as they were checked.</summary>
    public static IReadOnlyList<string> Replaced(IReadOnlyList<string> words, Dictionary<int, string> paths) =>
        [.. words.Select((w, i) => paths.GetValueOrDefault(i, w))];

    private bool IsFlag(IReadOnlyList<string> words, ref int i)
    {
        var (name, value) =
            words[i].Split('=', 2) is [var before, var after] && before.StartsWith("--", StringComparison.Ordinal)
                ? (before, after)
                : (words[i], null);
        if (_flags.TryGetValue(name, out var takes))
        {
            return takes is null ? value is null : Is(takes.Value, value ?? (++i < words.Count ? words[i] : ""));
        }

        // Several of one letter in one word.
        return value is null
            && name.Length > 2
            && name[1] != '-'
            && name.Skip(1).All(letter => _flags.TryGetValue($"-{letter}", out var one) && one is null);
    }

    private static bool Is(Word kind, string word) =>
        kind switch
        {
            Word.Number => int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                && number <= 100_000,
            Word.Name => Named().IsMatch(word),
            Word.Unit => ServiceUnit.TryParse(word, out _),
            Word.Time => Moment().IsMatch(word),
            Word.Guest => long.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
                && VmId.TryCreate(id, out _),
            Word.Disk => Disk().IsMatch(word),
            _ => word.Length > 0,
        };

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_.:@/+\-]{0,199}\z")]
    private static partial Regex Named();

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9:+. \-]{0,40}\z")]
    private static partial Regex Moment();

    [GeneratedRegex(@"\A/dev/(?:sd[a-z]{1,2}|nvme\d{1,2}(?:n\d{1,2})?|disk/by-id/[A-Za-z0-9_.:\-]{1,120})\z")]
    private static partial Regex Disk();
}

/// <summary>Every command that only reads.</summary>
internal static class ReadCommands
{
    private static readonly CommandForm[] Forms =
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
            "head -n:Number -c:Number Path+",
            "tail -n:Number -c:Number Path+",
            "wc -l -w -c Path+",
            "stat -L Path+",
            "du -s -h -x -c -d:Number Path+",
            "grep -i -n -c -v -w -E -F -m:Number -A:Number -B:Number -C:Number Text Path+",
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
        }.Select(text => new CommandForm(text)),
    ];

    public static IEnumerable<string> Names => Forms.Select(f => f.Program).Distinct();

    public static IReadOnlyList<CommandForm> Of(string program) => [.. Forms.Where(f => f.Program == program)];
}
