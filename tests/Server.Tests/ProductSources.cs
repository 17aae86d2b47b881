using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests;

/// <summary>Reads the product's source files. Folders are relative to <c>src</c>.</summary>
internal static partial class ProductSources
{
    public static string Root { get; } = Path.Combine(TestEncoderModel.FindRepositoryRoot(), "src");

    /// <summary>The folders of the server's projects.</summary>
    public static IEnumerable<string> ServerFolders =>
        ServerAssemblies.All.Select(assembly => assembly.GetName().Name!["Jarvis.".Length..].Replace('.', '/'));

    /// <summary>Returns the text of all C# files below the folders.</summary>
    public static string Read(params IEnumerable<string> folders) =>
        string.Concat(
            from folder in folders
            from file in Directory.EnumerateFiles(Path.Combine(Root, folder), "*.cs", SearchOption.AllDirectories)
            select File.ReadAllText(file)
        );

    /// <summary>Returns the names of the top-level types that are declared below the folders.</summary>
    public static HashSet<string> GetTypeNames(params IEnumerable<string> folders) =>
        [.. Declaration.Matches(Read(folders)).Select(match => match.Groups["name"].Value)];

    [GeneratedRegex(@"^(?:public|internal) (?:[a-z]+ )+(?<name>[A-Z]\w*)", RegexOptions.Multiline)]
    private static partial Regex Declaration { get; }
}
