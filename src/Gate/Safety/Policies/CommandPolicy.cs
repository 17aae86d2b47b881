using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>The result of statically analyzing a shell command.</summary>
/// <param name="Never">The reason why the command is forbidden, or null if nothing forbids it.</param>
/// <param name="Touches">The guests and services that the command names, and its effect on them.</param>
/// <param name="Secrets">The secret files that the command names.</param>
public sealed record CommandReading(string? Never, IReadOnlyList<PlannedTarget> Touches, IReadOnlyList<string> Secrets);

/// <summary>
/// Analyzes a shell command before a user reviews it, so that known dangers do not depend on the reviewer's attention.
/// </summary>
public static partial class CommandPolicy
{
    /// <summary>
    /// Programs that run another program, each with the flags that take a value and the number of operands before the
    /// command.
    /// </summary>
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

    private const int MaxFunctionBodyLength = 300;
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

    /// <param name="text">The command as it would be passed to a shell.</param>
    /// <param name="cluster">The key of the cluster in which it would run.</param>
    /// <param name="node">The node on which it would run.</param>
    public static CommandReading Read(string text, string? cluster, string? node)
    {
        var analyzer = new CommandAnalyzer(cluster, node);
        if (IsForkBomb(text))
        {
            analyzer.ForbiddenReason ??= "it is a fork bomb";
        }

        analyzer.Analyze(ShellParser.Parse(text), 0);
        return new(
            analyzer.ForbiddenReason,
            [.. analyzer.Targets.Distinct()],
            [.. analyzer.Secrets.Distinct(StringComparer.Ordinal)]
        );
    }

    // Detects a function that pipes into itself, such as :(){ :|:& };:. Written by hand because a regex with a
    // backreference has unbounded running time.
    private static bool IsForkBomb(string text)
    {
        Span<char> body = stackalloc char[MaxFunctionBodyLength];
        foreach (var head in FunctionDefinition().EnumerateMatches(text))
        {
            var end = head.Index;
            var length = 0;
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
    private static partial Regex FunctionDefinition();

    [GeneratedRegex(@"\A[A-Za-z_]\w*=")]
    private static partial Regex Assignment();

    private sealed class CommandAnalyzer(string? cluster, string? node)
    {
        private const int MaxDepth = 6;

        public string? ForbiddenReason { get; set; }

        public List<PlannedTarget> Targets { get; } = [];

        public List<string> Secrets { get; } = [];

        public void Analyze(IReadOnlyList<ShellCommand> commands, int depth)
        {
            foreach (var command in commands)
            {
                foreach (var file in command.WritesTo)
                {
                    if (DestructiveCommands.IsBlockDevice(file))
                    {
                        ForbiddenReason ??= $"it writes to {file}";
                    }

                    if (file.StartsWith("/proc/sysrq", StringComparison.Ordinal))
                    {
                        ForbiddenReason ??= "it halts the host";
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
                if (UnwrapCommand(command.Words) is [var program, .. var rest])
                {
                    Analyze(program, rest, depth);
                }
            }
        }

        private void Analyze(string program, IReadOnlyList<string> arguments, int depth)
        {
            if (depth < MaxDepth && GetNestedScript(program, arguments) is { } text)
            {
                Analyze(ShellParser.Parse(text), depth + 1);
            }

            if (DestructiveCommands.GetForbiddenReason(program, arguments) is { } reason)
            {
                ForbiddenReason ??= reason;
            }

            if (program is "qm" or "pct")
            {
                AnalyzeGuestCommand(arguments);
            }
            else if (program is "pvesh")
            {
                AnalyzeApiCall(arguments);
            }
            else if (program is "systemctl")
            {
                AnalyzeServiceCommand(arguments.FirstOrDefault(IsOperand), [.. arguments.Where(IsOperand).Skip(1)]);
            }
            else if (program is "service" && arguments is [var unit, var action, ..])
            {
                AnalyzeServiceCommand(action, [unit]);
            }
        }

        private void AnalyzeGuestCommand(IReadOnlyList<string> arguments)
        {
            Effect? effect = (arguments is [var verb, ..] ? verb : null) switch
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
            if (effect is { } knownEffect)
            {
                AddGuestTarget(
                    arguments.Skip(1).FirstOrDefault(w => w.All(char.IsAsciiDigit) && w.Length > 0),
                    knownEffect
                );
            }
        }

        private void AnalyzeApiCall(IReadOnlyList<string> arguments)
        {
            if (arguments is not [not ("get" or "ls" or "usage" or "help"), var path, ..])
            {
                return;
            }

            var parts = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
            if (parts is not ["nodes", _, "qemu" or "lxc", var guest, .. var rest])
            {
                return;
            }

            var effect = Effect.Changes;
            if (arguments[0] == "delete" && rest.Length == 0)
            {
                ForbiddenReason ??= "it destroys a guest";
                effect = Effect.Removes;
            }
            else if (rest is ["status", not ("start" or "resume")])
            {
                effect = Effect.Interrupts;
            }

            AddGuestTarget(guest.All(char.IsAsciiDigit) ? guest : null, effect);
        }

        /// <summary>
        /// If the command does not name the guest, it could be any guest on the node, so the node becomes the target.
        /// </summary>
        private void AddGuestTarget(string? guest, Effect effect)
        {
            if (guest is not null)
            {
                Targets.Add(new(new(Kind.Guest, guest, cluster), effect));
            }
            else if (node is not null)
            {
                Targets.Add(new(new(Kind.Node, node, cluster), effect));
            }
        }

        private void AnalyzeServiceCommand(string? action, IReadOnlyList<string> units)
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
                if (ServiceUnit.TryParse(unit, out var serviceUnit))
                {
                    Targets.Add(new(new(Kind.Service, serviceUnit.Value, cluster, node), Effect.Interrupts));
                }
            }
        }

        private static bool IsOperand(string word) => word.Length > 0 && word[0] != '-';

        /// <summary>Returns the script passed to a nested shell, if any.</summary>
        private static string? GetNestedScript(string program, IReadOnlyList<string> arguments)
        {
            if (program == "eval")
            {
                return string.Join(' ', arguments);
            }

            if (program == "ssh")
            {
                return string.Join(' ', arguments.SkipWhile(w => w.StartsWith('-')).Skip(1));
            }

            if (!Shells.Contains(program))
            {
                return null;
            }

            return arguments
                .SkipWhile(w => !(w.Length > 1 && w[0] == '-' && w[1] != '-' && w.EndsWith('c')))
                .Skip(1)
                .FirstOrDefault();
        }

        /// <summary>
        /// Strips wrappers, keywords and assignments. Returns the name of the actual program, followed by its
        /// arguments.
        /// </summary>
        private static string[] UnwrapCommand(IReadOnlyList<string> words)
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
                    rest = SkipWrapperArguments(rest[1..], wrapper.Values, wrapper.First);
                }
                else
                {
                    return [name, .. rest[1..]];
                }
            }

            return [];
        }

        private static Span<string> SkipWrapperArguments(Span<string> rest, string valueFlags, int operandCount)
        {
            while (rest.Length > 0 && rest[0].StartsWith('-'))
            {
                var takesValue = rest[0].Length == 2 && valueFlags.Contains(rest[0][1], StringComparison.Ordinal);
                rest = rest[Math.Min(rest.Length, takesValue ? 2 : 1)..];
            }

            return rest[Math.Min(rest.Length, operandCount)..];
        }
    }
}
