using System.Collections.Frozen;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The meaning of the field names and values that tool results share, from <c>result-fields.txt</c>.</summary>
internal static class ResultFields
{
    private static readonly FrozenDictionary<string, IReadOnlyList<string>> Sections = Load();
    private static readonly FrozenSet<string> States = GetSet("states");
    private static readonly FrozenSet<string> Verdicts = GetSet("verdicts");
    private static readonly FrozenSet<string> NormalValues = GetSet("normal");
    private static readonly FrozenSet<string> InactiveValues = GetSet("inactive");
    private static readonly FrozenSet<string> ProblemNames = GetSet("problem names");
    private static readonly FrozenSet<string> Options = GetSet("options");
    private static readonly FrozenSet<string> Requirements = GetSet("requirements");

    public static IReadOnlyList<string> Titles => Sections["titles"];

    public static bool IsState(string name) => States.Contains(name) || IsVerdict(name);

    public static bool IsDetail(string name) => Sections["details"].Contains(name);

    public static bool IsPaging(string name) => Sections["paging"].Contains(name);

    public static bool IsVerdict(string name) => Verdicts.Contains(name);

    public static bool IsRequirement(string name) => Requirements.Contains(name);

    public static bool IsLog(string name) => name.EndsWith("lines", StringComparison.OrdinalIgnoreCase);

    public static bool IsNormal(string name, string value) => Contains(NormalValues, name, value);

    public static bool IsInactive(string name, string value) =>
        InactiveValues.Contains($"{name}={value}") || IsState(name) && InactiveValues.Contains(value);

    public static bool ReportsProblem(string name) =>
        ProblemNames.Contains(name)
        || !Options.Contains(name)
            && Sections["problem name parts"].Any(part => name.Contains(part, StringComparison.OrdinalIgnoreCase));

    private static bool Contains(FrozenSet<string> values, string name, string value) =>
        values.Contains(value) || values.Contains($"{name}={value}");

    private static FrozenSet<string> GetSet(string section) =>
        Sections[section].ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    private static FrozenDictionary<string, IReadOnlyList<string>> Load()
    {
        using var reader = new StreamReader(
            typeof(ResultFields).Assembly.GetManifestResourceStream("result-fields.txt")!
        );
        Dictionary<string, IReadOnlyList<string>> sections = [];
        List<string> entries = [];
        while (reader.ReadLine() is { } line)
        {
            if (line.StartsWith('['))
            {
                entries = [];
                sections.Add(line[1..^1], entries);
            }
            else if (!line.StartsWith('#'))
            {
                entries.AddRange(
                    line.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                );
            }
        }

        return sections.ToFrozenDictionary(StringComparer.Ordinal);
    }
}
