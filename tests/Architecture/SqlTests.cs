using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Mono.Cecil;

namespace Jarvis.Architecture;

/// <summary>Finds the uses of Dapper that compile without a warning, but are wrong at run time or under Native AOT.</summary>
public sealed partial class SqlTests
{
    private const string GeneratedNamespace = "Dapper.AOT";

    /// <summary>File or folder => why its statements cannot be constants. Values are parameters there too.</summary>
    private static readonly Dictionary<string, string> ComposedSql = new()
    {
        ["src/Gate/Safety/Audit/AuditActionReader.cs"] = "Names the members of enums.",
        ["src/Gate/Safety/Storage/RunTable.cs"] = "Names the members of enums.",
        ["src/Gate/Safety/Storage/SafetyStore.cs"] = "A pragma takes no parameters.",
        ["src/Platform/Events/EventReader.cs"] = "Chooses its terms and branches by the indexes that a filter can use.",
        ["src/Platform/Core/Persistence/SecretRotation.cs"] = "Visits every text column.",
        ["src/Platform/Core/Persistence/SqliteFile.cs"] = "A pragma takes no parameters.",
        ["src/Platform/Core/Persistence/Backups/RawDatabase.cs"] = "Names the tables and columns of any release.",
        ["src/Server/Cli/Restoring/"] = "Names the tables and columns of any release.",
    };

    // A call that Dapper.AOT cannot generate keeps calling SqlMapper. So does a list or a byte array as a parameter.
    [Fact]
    public void No_Dapper_call_is_left_to_reflection() =>
        Expect.None(Assemblies.All.SelectMany(assembly => FindReflectionCalls(assembly.Location)));

    // Type handlers apply only to the members of a row.
    [Fact]
    public void No_query_returns_a_bare_time_GUID_or_enum()
    {
        var queries = Assemblies
            .All.SelectMany(assembly => assembly.GetTypes())
            .Where(type => type is { Namespace: GeneratedNamespace, IsNested: false })
            .SelectMany(type => type.GetMethods(BindingFlags.Static | BindingFlags.NonPublic))
            .ToList();

        Assert.NotEmpty(queries);
        Expect.None(
            from query in queries
            where NeedsHandler(query.ReturnType)
            select $"{query.Module.Name}: {query.ReturnType}"
        );
    }

    [Fact]
    public void SQL_is_not_built_from_values()
    {
        var files = Repository.CSharp([.. Repository.ServerFolders, "src/Gate/Safety"]);
        var offenders = files
            .SelectMany(file => FindValuesInSql(Repository.Text(file)), (file, value) => $"{file}: {value}")
            .ToList();

        Expect.None(
            offenders.Where(offender =>
                !ComposedSql.Keys.Any(path => offender.StartsWith(path, StringComparison.Ordinal))
            )
        );
        Expect.None(
            ComposedSql.Keys.Where(path =>
                !offenders.Exists(offender => offender.StartsWith(path, StringComparison.Ordinal))
            )
        );
    }

    [Theory]
    [InlineData("""$"SELECT a FROM t WHERE b = '{name}'";""", "name")]
    [InlineData("""Head + " WHERE b = " + user.Name;""", "user.Name")]
    [InlineData("""$"{Head} WHERE b = @name" + (all ? "" : " LIMIT 1");""", null)]
    [InlineData("""$"Select a guest for {name}.";""", null)]
    public void A_value_in_SQL_is_found(string expression, string? value) =>
        Assert.Equal(value, FindValuesInSql($"const string Head = \"\"; var sql = {expression}").SingleOrDefault());

    private static List<string> FindReflectionCalls(string assembly)
    {
        using var module = ModuleDefinition.ReadModule(assembly);
        return
        [
            .. from type in module.GetTypes()
            from method in type.Methods
            from callee in CallGraph.GetReferences(method)
            where callee.DeclaringType.FullName is "Dapper.SqlMapper" or "Dapper.DynamicParameters"
            where callee.Name != "AsList"
            select $"{module.Name}: {type.FullName}.{method.Name} calls {callee.Name}",
        ];
    }

    private static bool NeedsHandler(Type type) =>
        type == typeof(DateTimeOffset)
        || type == typeof(Guid)
        || type.IsEnum
        || type.GenericTypeArguments.Any(NeedsHandler);

    /// <summary>Returns what is inserted into, or appended to, a string with SQL keywords, apart from the file's constants.</summary>
    private static IEnumerable<string> FindValuesInSql(string code)
    {
        if (!SqlKeyword.IsMatch(code))
        {
            return [];
        }

        var nodes = CSharpSyntaxTree.ParseText(code).GetRoot().DescendantNodes().ToList();
        var constants = nodes
            .OfType<VariableDeclarationSyntax>()
            .Where(declaration => declaration.Parent!.ChildTokens().Any(token => token.IsKind(SyntaxKind.ConstKeyword)))
            .SelectMany(declaration => declaration.Variables, (_, variable) => variable.Identifier.Text)
            .ToHashSet();
        var values =
            from text in nodes.OfType<ExpressionSyntax>()
            where text is InterpolatedStringExpressionSyntax || text.IsKind(SyntaxKind.AddExpression)
            // The compiler has checked the parts of a constant.
            where
                !text.Ancestors()
                    .OfType<VariableDeclaratorSyntax>()
                    .Any(owner => constants.Contains(owner.Identifier.Text))
            let parts = ListParts(text).ToList()
            where parts.Exists(part => IsLiteral(part) && SqlKeyword.IsMatch(part.ToString()))
            from part in parts
            where !IsLiteral(part) && !constants.Contains(part.ToString())
            select part.ToString();
        return values.Distinct();
    }

    private static bool IsLiteral(SyntaxNode part) => part is LiteralExpressionSyntax or InterpolatedStringTextSyntax;

    private static IEnumerable<SyntaxNode> ListParts(SyntaxNode node) =>
        node switch
        {
            InterpolatedStringExpressionSyntax text => text.Contents.SelectMany(ListParts),
            InterpolationSyntax hole => ListParts(hole.Expression),
            ParenthesizedExpressionSyntax inner => ListParts(inner.Expression),
            ConditionalExpressionSyntax choice => [.. ListParts(choice.WhenTrue), .. ListParts(choice.WhenFalse)],
            BinaryExpressionSyntax sum when sum.IsKind(SyntaxKind.AddExpression) =>
            [
                .. ListParts(sum.Left),
                .. ListParts(sum.Right),
            ],
            _ => [node],
        };

    [GeneratedRegex(@"\b(SELECT|INSERT|UPDATE|DELETE FROM|WHERE|ORDER BY|VALUES|PRAGMA) ")]
    private static partial Regex SqlKeyword { get; }
}
