using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

public sealed record FileChange(
    [Length(2, 400)] string Path,
    [Description("the whole text of a new or replaced file"), MaxLength(EditableText.MaxBytes)] string? Content = null,
    [Description("instead of content, for an existing file"), Length(1, 50)] TextEdit[]? Edits = null,
    [Description("default: unchanged; for a new file 644, or 600 if it holds secrets"), Length(3, 4)]
        string? Mode = null,
    [Description("as user:group; must exist before the script"), Length(1, 65)] string? Owner = null,
    [Description("set by the dashboard's editor"), Length(1, 64)] string? Version = null
);

public sealed record TextEdit(
    [MaxLength(PlanBlock.MaxLength)] string New,
    [Description("exact text that occurs once; omit it to append"), MaxLength(PlanBlock.MaxLength)] string? Old = null
);

[JsonConverter(typeof(CamelCaseEnumConverter<GuestCheckKind>))]
public enum GuestCheckKind
{
    Unit,
    Container,
    Port,
    Url,
    Command,
}

/// <summary>A condition that must hold after a change. It is tested inside the guest.</summary>
public sealed record GuestCheck(
    GuestCheckKind Kind,
    [
        Description("the unit or container name, TCP port, URL, or a read-only command that must exit with 0"),
        Length(1, 1000)
    ]
        string Value
);

/// <summary>The arguments of a change. Their texts have line feeds only, and are shown and run in that form.</summary>
internal sealed partial record GuestChangeRequest
{
    [Limit("Files in one change inside a guest")]
    public const int MaxFiles = 10;

    /// <exception cref="WrongStateException">An argument is invalid.</exception>
    public GuestChangeRequest(
        IReadOnlyList<FileChange>? files,
        string? script,
        string? reload,
        IReadOnlyList<GuestCheck>? checks
    )
    {
        Files = [.. (files ?? []).Select(Normalize)];
        Script = NormalizeCommand(script, "script");
        Reload = NormalizeCommand(reload, "reload");
        Checks = [.. (checks ?? []).Select(Normalize)];
        Require(Files.Count > 0 || Script is not null, "Specify files, a script or both.", "files");
        Require(Files.DistinctBy(file => file.Path).Count() == Files.Count, "List each file only once.", "files");
        Require(
            Script is not ['#', '!', ..] || ShellShebang.IsMatch(Script),
            "The script must be for sh or bash. Write another program as a file, and call it from the script.",
            "script"
        );
    }

    public IReadOnlyList<FileChange> Files { get; }
    public string? Script { get; }
    public string? Reload { get; }
    public IReadOnlyList<GuestCheck> Checks { get; }
    public bool Compare { get; init; }
    public bool RestoreOnFailure { get; init; }
    public TimeSpan Timeout { get; init; }
    public TimeSpan CheckTimeout { get; init; }

    public string Shell => ShellShebang.Match(Script ?? "").Groups["bash"].Success ? "bash" : "sh";

    [GeneratedRegex(@"\A#! ?/(?:usr/)?bin/(?:env )?(?<bash>ba)?sh(?: -e)?(?:\n|\z)")]
    private static partial Regex ShellShebang { get; }

    [GeneratedRegex(@"\A0?[0-7]{3}\z")]
    private static partial Regex FileMode { get; }

    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9_.\-]*(?::[A-Za-z0-9_][A-Za-z0-9_.\-]*)?\z")]
    private static partial Regex FileOwner { get; }

    /// <summary>Lists the texts that a shell runs.</summary>
    public static IEnumerable<string> ListCommands(string? script, string? reload, IReadOnlyList<GuestCheck>? checks) =>
        (checks ?? [])
            .Where(check => check.Kind is GuestCheckKind.Command)
            .Select(check => check.Value)
            .Concat(new[] { script, reload }.OfType<string>())
            .Select(command => command.Replace("\r\n", "\n", StringComparison.Ordinal));

    private static FileChange Normalize(FileChange file)
    {
        var name = PlainText.Shown(file.Path, 200);
        Require(
            (file.Content is null) != (file.Edits is null),
            $"Specify either content or edits for {name}.",
            "files"
        );
        Require(
            file.Mode is null || FileMode.IsMatch(file.Mode),
            $"The mode of {name} must be octal, such as 640.",
            "files"
        );
        Require(
            file.Owner is null || FileOwner.IsMatch(file.Owner),
            $"The owner of {name} must be user or user:group.",
            "files"
        );
        return file with
        {
            Path = PathPolicy.Usual.ToWriteInGuest(file.Path),
            Content = file.Content is null ? null : NormalizeText(file.Content, "files"),
            Edits = file.Edits?.Select(Normalize).ToArray(),
        };
    }

    private static TextEdit Normalize(TextEdit edit) =>
        new(NormalizeText(edit.New, "files"), string.IsNullOrEmpty(edit.Old) ? null : NormalizeText(edit.Old, "files"));

    private static GuestCheck Normalize(GuestCheck check)
    {
        var value = NormalizeCommand(check.Value, "checks")?.Trim() ?? "";
        var (isValid, expected) = check.Kind switch
        {
            GuestCheckKind.Port => (
                value.All(char.IsAsciiDigit) && ushort.TryParse(value, out var port) && port > 0,
                "a number"
            ),
            GuestCheckKind.Url => (
                !value.Any(char.IsWhiteSpace)
                    && Uri.TryCreate(value, UriKind.Absolute, out var url)
                    && url is { Scheme: "http" or "https", UserInfo: "", Query: "" },
                "an HTTP or HTTPS address without a query"
            ),
            GuestCheckKind.Command => (value.Length > 0, "a command"),
            _ => (AppText.IsSafeName(value), "a name"),
        };
        Require(isValid, $"The value of the check “{PlainText.Shown(value, 60)}” must be {expected}.", "checks");
        return check with { Value = value };
    }

    private static string? NormalizeCommand(string? command, string argument)
    {
        if (string.IsNullOrWhiteSpace(command))
        {
            return null;
        }

        Require(
            !EditableText.HasMarker(command),
            $"The {argument} must not contain the marker of a redacted value.",
            argument
        );
        Require(
            argument is "script" || !GeneratedPasswords.HasPlaceholder(command),
            "Only files and the script can contain a generated password.",
            argument
        );
        return NormalizeText(command, argument);
    }

    private static string NormalizeText(string text, string argument)
    {
        var normalized = text.Replace("\r\n", "\n", StringComparison.Ordinal);
        Require(
            !normalized.Any(character => char.IsControl(character) && character is not ('\n' or '\t')),
            "A text must not contain control characters other than tabs and line breaks.",
            argument
        );
        Require(
            !GeneratedPasswords.HasMalformedPlaceholder(normalized),
            "Write a generated password as {{generate:NAME}}, with only letters, digits and underscores in the name.",
            argument
        );
        return normalized;
    }

    private static void Require(bool condition, string message, string argument)
    {
        if (!condition)
        {
            throw new WrongStateException(message, argument) { Kind = StateErrorKind.Permanent };
        }
    }
}
