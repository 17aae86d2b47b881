using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Masks the parts of a setting that can hold a secret, and keeps the names that explain the setting.</summary>
internal static partial class SettingMasks
{
    private const string Blank = SecretRedactor.Blank;

    /// <summary>Returns the value with everything masked that is not known to be harmless.</summary>
    public static string Mask(SettingKind kind, string value) =>
        kind switch
        {
            SettingKind.Structured or SettingKind.Text => value,
            SettingKind.Environment => string.Join('\n', value.Split('\0').Select(MaskVariable)),
            SettingKind.Command => MaskWords(value, static (word, previous) =>
                previous is null ? ProgramPath().IsMatch(word) : CommandOption().IsMatch(word)
            ),
            SettingKind.QemuArguments => MaskWords(value, static (word, previous) =>
                QemuOption().IsMatch(word) || previous is "-cpu" or "-machine" or "-smp" or "-accel" or "-rtc"
            ),
            SettingKind.Smbios => SmbiosText().Replace(value, Blank),
            _ => Blank,
        };

    /// <summary>Masks the settings that appear in a configuration file, a command's output or a log.</summary>
    public static string MaskInText(string text)
    {
        text = SettingLine()
            .Replace(text, static match =>
            {
                var value = match.Groups["value"].Value;
                var kind = SettingCatalog.Classify(match.Groups["key"].Value, value);
                return match.Groups["name"].Value + Mask(kind, value).Replace('\n', ' ');
            });
        return LoggedArguments().Replace(text, static match => match.Groups["name"].Value + Blank);
    }

    private static string MaskVariable(string variable) =>
        variable.Split('=', 2) switch
        {
            [var name, var value] when SettingCatalog.IsHarmlessVariable(name, value) => variable,
            [var name, _] when VariableName().IsMatch(name) => $"{name}={Blank}",
            _ => Blank,
        };

    private static string MaskWords(string commandLine, Func<string, string?, bool> isHarmless)
    {
        List<string> words = [];
        string? previous = null;
        foreach (var word in Word().Matches(commandLine).Select(match => match.Value))
        {
            var shown = isHarmless(word, previous) ? word : Blank;
            if (shown != Blank || words is not [.., Blank])
            {
                words.Add(shown);
            }

            previous = word;
        }

        return string.Join(' ', words);
    }

    [GeneratedRegex("""(?:"[^"]*"?|'[^']*'?|\\.|[^\s"'])+""")]
    private static partial Regex Word();

    [GeneratedRegex(@"\A[\w./\-]+\z")]
    private static partial Regex ProgramPath();

    // A short option can have its value attached, as in -pSECRET.
    [GeneratedRegex(@"\A(?:-[A-Za-z]|--[a-z][a-z\-]*)\z")]
    private static partial Regex CommandOption();

    [GeneratedRegex(@"\A--?[a-z][a-z_\-]*\z")]
    private static partial Regex QemuOption();

    [GeneratedRegex(@"\A\w+\z")]
    private static partial Regex VariableName();

    [GeneratedRegex(@"(?<=\A|,)(?!uuid=[0-9A-Fa-f\-]+(?:,|\z)|base64=[01](?:,|\z))[^,]+")]
    private static partial Regex SmbiosText();

    // A line can start with the file name that grep prints, or with the state that "qm pending" prints.
    [GeneratedRegex(
        """(?m)(?<name>(?<![\w.\-])(?<key>lxc\.(?:environment[.a-z]*|(?:init|execute)\.cmd|hook\.[a-z\-]+|mount\.entry))"""
            + """ ?[:=] *|(?<=^|:|^cur |^new |^del )(?:(?<key>env): (?=\w+=)|(?<key>args): (?=-)"""
            + """|(?<key>entrypoint|smbios1): ))(?<value>[^\r\n]+)"""
    )]
    private static partial Regex SettingLine();

    // Proxmox logs the options of a configuration change, and the whole command line of a VM that fails to start. QEMU
    // repeats an option that it rejects.
    [GeneratedRegex(
        @"(?<name>\bupdate (?:VM|CT) [0-9]+: [^\r\n]{0,2000}?(?<!\S)--?(?:args|env|entrypoint|smbios1) )[^\r\n]+"
            + @"|(?<name>/usr/bin/(?:kvm|qemu-system-\w+) -id [0-9]+ )[^\r\n]+?(?=' failed: |[\r\n]|\z)"
            + @"|(?<name>\bkvm: -(?:fw_cfg|object|smbios|spice|iscsi) )[^\r\n]+?(?=: |[\r\n]|\z)"
    )]
    private static partial Regex LoggedArguments();
}
