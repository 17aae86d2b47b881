using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The writes that <c>proxmox_change</c> allows, and where to go for the others. "-" is an empty cell.</summary>
internal sealed class SettingTable : IApiWriteCatalog
{
    private const string GuestPath = "{guest}";
    private static readonly string[] GuestPaths = ["/nodes/{node}/qemu/{vmid}", "/nodes/{node}/lxc/{vmid}"];
    private static readonly Lazy<SettingObject[]> LazyObjects = new(ReadObjects);

    public static IReadOnlyList<SettingObject> Objects => LazyObjects.Value;

    public static SettingObject Get(string kind) => Objects.First(row => row.Kind == kind);

    /// <summary>Returns a sentence with the tool or the page of Proxmox for a write or one of its parameters, or null.</summary>
    public static string? FindAdvice(string path, string? parameter) =>
        ReadRows("refused-writes.tsv")
            .FirstOrDefault(row =>
                row[1] is null == parameter is null && IsMatch(path, row[0]) && IsMatch(parameter ?? "", row[1])
            )
            ?[2];

    public string Tool => SettingCall.Tool;

    public ApiWriteRule? Find(string method, string template)
    {
        if (Objects.FirstOrDefault(row => row.GetTemplate(method, isUndo: false)?.Text == template) is not { } found)
        {
            return FindAdvice(template, null) is { } advice ? new([], advice) : null;
        }

        var names = found.ListParameters(method, isUndo: false).Select(parameter => parameter.Name);
        return new([.. method is SettingObject.Put ? names.Union([SettingCall.DeleteKey]) : names]);
    }

    private static bool IsMatch(string text, string? pattern) =>
        Regex.IsMatch(text, $@"\A(?:{pattern})\z", RegexOptions.ExplicitCapture);

    private static IEnumerable<string?[]> ReadRows(string file) =>
        EmbeddedText
            .ReadTable(typeof(SettingTable), file)
            .Select(row => Array.ConvertAll(row, c => c is "-" ? null : c));

    private static string[] Split(string? cell) => cell?.Split(' ') ?? [];

    private static SettingObject[] ReadObjects()
    {
        var parameters = ReadRows("setting-parameters.tsv")
            .SelectMany(row => Split(row[0]), (row, kind) => (Kind: kind, Parameter: ReadParameter(row)))
            .ToLookup(pair => pair.Kind, pair => pair.Parameter);
        return
        [
            .. from row in ReadRows("setting-objects.tsv")
            from guest in row[4]!.StartsWith(GuestPath, StringComparison.Ordinal) ? GuestPaths : [""]
            select new SettingObject
            {
                Kind = row[0]!,
                Family = Enum.Parse<SettingFamily>(row[1]!),
                Methods = Split(row[2]),
                List = row[3] is { } list ? new(list.Replace(GuestPath, guest, StringComparison.Ordinal)) : null,
                Item = new(row[4]!.Replace(GuestPath, guest, StringComparison.Ordinal)),
                IdKey = row[5],
                ReplacesAll = row[6] is "replace",
                Privilege = Split(row[7]),
                Title = row[8]!,
                TitleWhenAdded = row[9] ?? row[8]!,
                Parameters = [.. parameters[row[0]!]],
            },
        ];
    }

    /// <summary>A format that starts with "/" is a pattern, and a warning that starts with "!" is about data loss.</summary>
    private static SettingParameter ReadParameter(string?[] row)
    {
        var pattern = row[4] is ['/', .. var text] ? text : null;
        var format = pattern is null && row[4] is { } name ? Enum.Parse<ParameterFormat>(name, true) : default;
        return new(row[1]!, row[2] ?? row[1]!, Enum.Parse<ParameterUse>(row[3]!, ignoreCase: true), format)
        {
            Pattern = pattern,
            Default = row[5],
            Types = Split(row[6]),
            Privileges = Split(row[7]),
            IsOrange = row[8] is "ORANGE",
            Warning = row[9] switch
            {
                null => null,
                ['!', .. var loss] => PlanWarning.DataLoss(loss),
                var warning => new(warning),
            },
        };
    }
}
