using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>What a free text for a shell would do, as far as it says so plainly.</summary>
/// <param name="Never">Why it is never run from here; null when nothing speaks against it.</param>
/// <param name="Touches">The guests and services that it names, and what it does to them.</param>
/// <param name="Secrets">Files with secrets that it names.</param>
public sealed record CommandReading(string? Never, IReadOnlyList<PlannedTarget> Touches, IReadOnlyList<string> Secrets);

/// <summary>Reads free text for a shell before a person does: what no person should have to notice is found by code.</summary>
public static partial class CommandPolicy
{
    /// <summary>Programs that run the program after them: which of their flags take a value, and how many words come first.</summary>
    private static readonly FrozenDictionary<string, (string Values, int First)> Wrappers = new Dictionary<
        string,
        (string Values, int First)
    >
    {
        ["sudo"] = ("ughpCTrtUDR", 0),
        ["doas"] = ("uC", 0),
        ["env"] = ("uC", 0),
        ["nice"] = ("n", 0),
        ["ionice"] = ("cnp", 0),
        ["timeout"] = ("sk", 1),
        ["nohup"] = ("", 0),
        ["setsid"] = ("", 0),
        ["time"] = ("fo", 0),
        ["exec"] = ("a", 0),
        ["command"] = ("", 0),
        ["builtin"] = ("", 0),
        ["stdbuf"] = ("ioe", 0),
        ["xargs"] = ("nPILdasE", 0),
        ["watch"] = ("n", 0),
        ["chroot"] = ("", 1),
        ["nsenter"] = ("tSG", 0),
        ["unshare"] = ("SG", 0),
        ["flock"] = ("wE", 1),
        ["taskset"] = ("", 1),
        ["systemd-run"] = ("pu", 0),
        ["busybox"] = ("", 0),
        ["strace"] = ("eopsu", 0),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    private const int MostOfBody = 300;
    private static readonly FrozenSet<string> Keywords = FrozenSet.Create(
        StringComparer.Ordinal,
        "if",
        "then",
        "elif",
        "else",
        "while",
        "until",
        "do",
        "!",
        "{",
        "}",
        "fi",
        "done"
    );
    private static readonly FrozenSet<string> Shells = FrozenSet.Create(
        StringComparer.Ordinal,
        "sh",
        "bash",
        "dash",
        "ash",
        "zsh",
        "ksh",
        "su",
        "rbash"
    );

    /// <param name="text">As it would be given to a shell.</param>
    /// <param name="cluster">The key of the cluster in which it would run.</param>
    /// <param name="node">On which node.</param>
    public static CommandReading Read(string text, string? cluster, string? node)
    {
        var found = new Findings(cluster, node);
        if (StartsItself(text))
        {
            found.Never ??= "it starts itself without end";
        }

        found.Look(ShellReader.Read(text), 0);
        return new(found.Never, [.. found.Touches.Distinct()], [.. found.Secrets.Distinct(StringComparer.Ordinal)]);
    }

    // A function that pipes itself into itself, as :(){ :|:& };: does. By hand, for a pattern that refers back takes as long as it likes.
    private static bool StartsItself(string text)
    {
        Span<char> body = stackalloc char[MostOfBody];
        foreach (var head in Function().EnumerateMatches(text))
        {
            var (end, length) = (head.Index, 0);
            while (text[end] != '(' && !char.IsWhiteSpace(text[end]))
            {
                end++;
            }

            var name = text[head.Index..end];
            foreach (var c in text.AsSpan(head.Index + head.Length))
            {
                if (c == '}' || length == body.Length)
                {
                    break;
                }

                if (!char.IsWhiteSpace(c))
                {
                    body[length++] = c;
                }
            }

            for (var i = 0; i < name.Length; i++)
            {
                if (body[..length].IndexOf($"{name[i..]}|{name[i..]}", StringComparison.Ordinal) >= 0)
                {
                    return true;
                }
            }
        }

        return false;
    }

    [GeneratedRegex(@"[\w:.]{1,40}\s*\(\s*\)\s*\{")]
    private static partial Regex Function();

    [GeneratedRegex(@"\A[A-Za-z_]\w*=")]
    private static partial Regex Assignment();

    private sealed class Findings(string? cluster, string? node)
    {
        private const int Deepest = 6;

        public string? Never { get; set; }

        public List<PlannedTarget> Touches { get; } = [];

        public List<string> Secrets { get; } = [];

        public void Look(IReadOnlyList<ShellCommand> commands, int depth)
        {
            foreach (var command in commands)
            {
                foreach (var file in command.WritesTo)
                {
                    if (HostDamage.IsDevice(file))
                    {
                        Never ??= $"it writes onto {file}";
                    }

                    if (file.StartsWith("/proc/sysrq", StringComparison.Ordinal))
                    {
                        Never ??= "it stops the host";
                    }
                }

                Secrets.AddRange(
                    command
                        .Words.Concat(command.WritesTo)
                        .Where(w =>
                            w.Length is > 1 and < 4096
                            && w[0] == '/'
                            && PathPolicy.IsSecret(w.Replace("//", "/", StringComparison.Ordinal))
                            && !w.StartsWith("/dev/", StringComparison.Ordinal)
                        )
                );
                if (Program(command.Words) is [var program, .. var rest])
                {
                    Look(program, rest, depth);
                }
            }
        }

        private void Look(string program, IReadOnlyList<string> given, int depth)
        {
            if (depth < Deepest && Inside(program, given) is { } text)
            {
                Look(ShellReader.Read(text), depth + 1);
            }

            if (HostDamage.Of(program, given) is { } why)
            {
                Never ??= why;
            }

            if (program is "qm" or "pct")
            {
                Guest(given);
            }
            else if (program is "pvesh")
            {
                Api(given);
            }
            else if (program is "systemctl")
            {
                Service(given.FirstOrDefault(IsPlain), [.. given.Where(IsPlain).Skip(1)]);
            }
            else if (program is "service" && given is [var unit, var action, ..])
            {
                Service(action, [unit]);
            }
        }

        private void Guest(IReadOnlyList<string> given)
        {
            Effect? effect = (given is [var verb, ..] ? verb : null) switch
            {
                null
                or "list"
                or "config"
                or "status"
                or "pending"
                or "showcmd"
                or "listsnapshot"
                or "help"
                or "df"
                or "cpusets"
                or "fsck" => null,
                "start" or "resume" or "snapshot" or "wait" => Effect.Adds,
                "destroy" => Effect.Removes,
                "stop" or "shutdown" or "reboot" or "reset" or "suspend" => Effect.Interrupts,
                _ => Effect.Changes,
            };
            if (effect is { } does)
            {
                Touch(given.Skip(1).FirstOrDefault(w => w.All(char.IsAsciiDigit) && w.Length > 0), does);
            }
        }

        private void Api(IReadOnlyList<string> given)
        {
            if (given is not [not ("get" or "ls" or "usage" or "help"), var path, ..])
            {
                return;
            }

            var parts = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
            if (parts is not ["nodes", _, "qemu" or "lxc", var guest, .. var rest])
            {
                return;
            }

            if (given[0] == "delete" && rest.Length == 0)
            {
                Never ??= "it destroys a guest";
            }

            Touch(
                guest.All(char.IsAsciiDigit) ? guest : null,
                given[0] == "delete" && rest.Length == 0 ? Effect.Removes
                    : rest is ["status", not ("start" or "resume")] ? Effect.Interrupts
                    : Effect.Changes
            );
        }

        /// <summary>A guest that the text does not name may be any of the node's.</summary>
        private void Touch(string? guest, Effect effect)
        {
            if (guest is not null)
            {
                Touches.Add(new(new(Kind.Guest, guest, cluster), effect));
            }
            else if (node is not null)
            {
                Touches.Add(new(new(Kind.Node, node, cluster), effect));
            }
        }

        private void Service(string? action, IReadOnlyList<string> units)
        {
            if (
                action
                    is not (
                        "stop"
                        or "restart"
                        or "try-restart"
                        or "reload-or-restart"
                        or "condrestart"
                        or "force-reload"
                        or "kill"
                        or "disable"
                        or "mask"
                        or "isolate"
                    )
                || node is null
            )
            {
                return;
            }

            foreach (var unit in units)
            {
                if (ServiceUnit.TryParse(unit, out var named))
                {
                    Touches.Add(new(new(Kind.Service, named.Value, cluster, node), Effect.Interrupts));
                }
            }
        }

        private static bool IsPlain(string word) => word.Length > 0 && word[0] != '-';

        /// <summary>The text that a shell is given to run.</summary>
        private static string? Inside(string program, IReadOnlyList<string> given)
        {
            if (program == "eval")
            {
                return string.Join(' ', given);
            }

            if (program == "ssh")
            {
                return string.Join(' ', given.SkipWhile(w => w.StartsWith('-')).Skip(1));
            }

            if (!Shells.Contains(program))
            {
                return null;
            }

            return given
                .SkipWhile(w => !(w.Length > 1 && w[0] == '-' && w[1] != '-' && w.EndsWith('c')))
                .Skip(1)
                .FirstOrDefault();
        }

        /// <summary>The program that runs in the end, without its folder, and what it is given.</summary>
        private static string[] Program(IReadOnlyList<string> words)
        {
            var rest = words.ToArray().AsSpan();
            while (rest.Length > 0)
            {
                var name = rest[0][(rest[0].LastIndexOf('/') + 1)..];
                if (Keywords.Contains(name) || Assignment().IsMatch(rest[0]))
                {
                    rest = rest[1..];
                }
                else if (Wrappers.TryGetValue(name, out var wrapper))
                {
                    rest = After(rest[1..], wrapper.Values, wrapper.First);
                }
                else
                {
                    return [name, .. rest[1..]];
                }
            }

            return [];
        }

        private static Span<string> After(Span<string> rest, string values, int first)
        {
            while (rest.Length > 0 && rest[0].StartsWith('-'))
            {
                var takesNext = rest[0].Length == 2 && values.Contains(rest[0][1], StringComparison.Ordinal);
                rest = rest[Math.Min(rest.Length, takesNext ? 2 : 1)..];
            }

            return rest[Math.Min(rest.Length, first)..];
        }
    }
}
