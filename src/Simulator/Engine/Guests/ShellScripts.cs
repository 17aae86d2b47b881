using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Simulator.Engine;

/// <summary>Evaluates the shell and PowerShell syntax with which a client passes text beyond ASCII as ASCII.</summary>
internal static partial class ShellScripts
{
    /// <summary>Returns the arguments of <c>exec 'word' …</c>, or null for another script.</summary>
    public static IReadOnlyList<string>? ParseExec(string script) =>
        script.StartsWith("exec '", StringComparison.Ordinal)
            ? [.. Word().Matches(script).Select(word => string.Concat(word.Groups["part"].Captures.Select(Expand)))]
            : null;

    /// <summary>Whether the input is the script of Jarvis whose header comment starts with this name.</summary>
    public static bool IsScript(string input, string name) => input.Contains($"\n# {name} ", StringComparison.Ordinal);

    /// <summary>Returns the bytes that a script's function <c>data</c> prints.</summary>
    public static byte[] ParseData(string script) =>
        Convert.FromBase64String(DataFunction().Match(script).Groups["data"].Value);

    /// <summary>Drops a leading <c>try</c> statement, and decodes a Base64 script for <c>Invoke-Expression</c>.</summary>
    public static string ParsePowerShell(string script) =>
        Base64Script().Match(script) is { Success: true } encoded
            ? Encoding.UTF8.GetString(Convert.FromBase64String(encoded.Groups["data"].Value))
            : script.Split("catch{};", 2)[^1];

    private static string Expand(Capture part) =>
        part.Value[0] switch
        {
            '\'' => part.Value[1..^1],
            '\\' => "'",
            _ => Encoding.UTF8.GetString([.. part.Value.Split('\\').Skip(1).Select(o => Convert.ToByte(o[..3], 8))]),
        };

    [GeneratedRegex(
        @"\Adata\(\) \{ printf %s '(?<data>(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{2}==)?)'"
    )]
    private static partial Regex DataFunction();

    [GeneratedRegex("""(?<part>'[^']*'|\\'|"\$\(printf '(?:\\[0-3][0-7]{2})+'\)")+""")]
    private static partial Regex Word();

    [GeneratedRegex(
        @"Invoke-Expression .*FromBase64String\('(?<data>(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{2}==)?)'\)"
    )]
    private static partial Regex Base64Script();
}
