namespace Jarvis.Bench;

/// <summary>The benchmark's command-line options.</summary>
internal sealed record Options
{
    public bool Check { get; private init; }

    public bool Quick { get; private init; }

    public bool List { get; private init; }

    /// <summary>The names of scenarios or figures, or null for all scenarios.</summary>
    public IReadOnlyList<string>? Only { get; private init; }

    /// <summary>Uses the build output of this configuration instead of the published programs.</summary>
    public string? Built { get; private init; }

    /// <summary>The path of an earlier release's server program, which is measured too.</summary>
    public string? Baseline { get; private init; }

    public int Seed { get; private init; } = 1;

    public bool Soak { get; private init; }

    public double Minutes { get; private init; } = 10;

    /// <summary>Returns the options, or an error message.</summary>
    public static (Options? Options, string? Error) Parse(IReadOnlyList<string> arguments)
    {
        var options = new Options();
        for (var i = 0; i < arguments.Count; i++)
        {
            var value = i + 1 < arguments.Count ? arguments[i + 1] : null;
            switch (arguments[i])
            {
                case "--check":
                    options = options with { Check = true };
                    break;
                case "--quick":
                    options = options with { Quick = true };
                    break;
                case "--list":
                    options = options with { List = true };
                    break;
                case "--soak":
                    options = options with { Soak = true };
                    break;
                case "--only" when value is not null:
                    options = options with { Only = value.Split(',') };
                    i++;
                    break;
                case "--built" when value is "debug" or "release":
                    options = options with { Built = value };
                    i++;
                    break;
                case "--minutes" when double.TryParse(value, out var minutes) && minutes is >= 0.5 and <= 1440:
                    options = options with { Minutes = minutes };
                    i++;
                    break;
                case "--baseline" when File.Exists(value):
                    options = options with { Baseline = Path.GetFullPath(value) };
                    i++;
                    break;
                case "--seed" when int.TryParse(value, out var seed):
                    options = options with { Seed = seed };
                    i++;
                    break;
                case "--baseline":
                    return (null, "--baseline needs the path of a server program");
                case "--seed":
                    return (null, "--seed needs a whole number");
                case "--only":
                    return (null, "--only needs a name; see --list");
                case "--minutes":
                    return (null, "--minutes needs a number from 0.5 to 1440");
                case "--built":
                    return (null, "--built needs debug or release");
                default:
                    return (null, $"unknown option: {arguments[i]}");
            }
        }

        return options switch
        {
            { Check: true, Quick: true } or { Check: true, Only: not null } or { Check: true, Built: not null } => (
                null,
                "--check measures the published programs and cannot be combined with --quick, --only or --built"
            ),
            { Soak: true, Check: true } or { Soak: true, Only: not null } => (
                null,
                "--soak cannot be combined with --check or --only"
            ),
            _ => (options, null),
        };
    }
}
