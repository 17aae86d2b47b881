using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Jarvis.Architecture;

/// <summary>The declaration of a top-level type. A partial type has several.</summary>
internal sealed record SourceType(string Namespace, string Name, string File)
{
    public string FullName => $"{Namespace}.{Name}";

    /// <param name="entry">The name of a type, or a folder below <c>src</c> that ends with a slash.</param>
    public bool Matches(string entry) =>
        entry.EndsWith('/') ? File.StartsWith($"src/{entry}", StringComparison.Ordinal) : Name == entry;
}

/// <summary>Maps the product's types to their source files, because a namespace does not show a feature's subfolders.</summary>
internal static class SourceTypes
{
    public static IReadOnlyList<SourceType> All { get; } = [.. Repository.Files("src", ".cs").SelectMany(Parse)];

    private static readonly ILookup<string, SourceType> ByFullName = All.ToLookup(type => type.FullName);

    /// <summary>Returns the declaration of a type or of its outermost type, or null if it is generated or external.</summary>
    public static SourceType? Find(string fullName) => ByFullName[fullName.Split('`', '+')[0]].FirstOrDefault();

    public static string GetFullName(string name) =>
        All.FirstOrDefault(type => type.Name == name)?.FullName
        ?? throw new InvalidOperationException($"There is no type {name} in src.");

    /// <summary>Returns the entries of a table that match no type.</summary>
    public static IEnumerable<string> FindStale(IEnumerable<string> entries) =>
        entries.Where(entry => !All.Any(type => type.Matches(entry)));

    private static IEnumerable<SourceType> Parse(string file) =>
        from space in CSharpSyntaxTree
            .ParseText(Repository.Text(file))
            .GetCompilationUnitRoot()
            .Members.OfType<BaseNamespaceDeclarationSyntax>()
        from member in space.Members
        select new SourceType(space.Name.ToString(), GetIdentifier(member).Text, file);

    private static SyntaxToken GetIdentifier(MemberDeclarationSyntax member) =>
        member is DelegateDeclarationSyntax function
            ? function.Identifier
            : ((BaseTypeDeclarationSyntax)member).Identifier;
}
