using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Safety;

/// <summary>The catalog of all tools, discovered by attribute. An invalid declaration prevents startup.</summary>
public sealed class ToolCatalogue
{
    private const int MaxTimeoutSeconds = 24 * 3600;

    /// <summary>Each class is read once per process and path policy. A catalog only binds its own instances.</summary>
    private static readonly ConditionalWeakTable<PathPolicy, ConcurrentDictionary<Type, Declarations>> ByPolicy = [];

    private readonly FrozenDictionary<string, Tool> _byName;

    private ToolCatalogue(IReadOnlyList<Tool> tools)
    {
        Tools = tools;
        _byName = tools.ToFrozenDictionary(t => t.Name, StringComparer.Ordinal);
        Version = Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', tools.Select(DescribeForVersionHash))))
        );
    }

    /// <summary>All tools, sorted by name.</summary>
    public IReadOnlyList<Tool> Tools { get; }

    /// <summary>A hash that changes with any tool, tier, target or parameter. Approvals are bound to it.</summary>
    public string Version { get; }

    public Tool? Find(string name) => _byName.GetValueOrDefault(name);

    /// <exception cref="ToolCatalogueException">
    /// A tool declaration is invalid. The exception lists all problems.
    /// </exception>
    public static ToolCatalogue Of(params IEnumerable<object> toolsets) =>
        Of(PathPolicy.Usual, toolsets.Select(toolset => (toolset.GetType(), (Func<object>)(() => toolset))));

    /// <param name="files">The policy that validates the tools' path arguments.</param>
    /// <param name="toolsets">The classes that declare the tool methods, each with a function that a call uses to get its instance.</param>
    /// <exception cref="ToolCatalogueException">
    /// A tool declaration is invalid. The exception lists all problems.
    /// </exception>
    public static ToolCatalogue Of(PathPolicy files, IEnumerable<(Type Class, Func<object> GetInstance)> toolsets)
    {
        var problems = new List<string>();
        var tools = new List<Tool>();
        var byClass = ByPolicy.GetOrAdd(files, _ => []);
        foreach (var toolset in toolsets)
        {
            var declarations = byClass.GetOrAdd(toolset.Class, ReadDeclarations, files);
            problems.AddRange(declarations.Problems);
            tools.AddRange(declarations.Tools.Select(tool => tool.BindTo(toolset.GetInstance)));
        }

        problems.AddRange(
            from tool in tools
            group tool by tool.Name into duplicates
            where duplicates.Count() > 1
            select $"{duplicates.Key} is declared {duplicates.Count()} times"
        );
        return problems.Count == 0
            ? new([.. tools.OrderBy(t => t.Name, StringComparer.Ordinal)])
            : throw new ToolCatalogueException(problems);
    }

    private static Declarations ReadDeclarations(Type type, PathPolicy files)
    {
        const BindingFlags AllMethods =
            BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;
        var problems = new List<string>();
        var tools = new List<Tool>();
        foreach (var method in type.GetMethods(AllMethods))
        {
            if (method.GetCustomAttribute<ToolAttribute>() is { } attribute)
            {
                tools.Add(CreateTool(type, method, attribute, problems, files));
            }
        }

        return new(tools, problems);
    }

    private static Tool CreateTool(
        Type type,
        MethodInfo method,
        ToolAttribute attribute,
        List<string> problems,
        PathPolicy files
    )
    {
        var location = $"{type.Name}.{method.Name}";
        var name = SignatureReader.ToJsonName(
            method.Name.EndsWith("Async", StringComparison.Ordinal) ? method.Name[..^5] : method.Name
        );
        var description = method.GetCustomAttribute<DescriptionAttribute>()?.Description.Trim() ?? "";
        var signature = new SignatureReader(location, problems, files, attribute.DefaultEffect).Read(
            method.GetParameters()
        );
        var objectType = GuestOrSelectorType.Apply(signature, method, attribute);
        var clusterWide = method.IsDefined(typeof(ClusterWideAttribute));
        void Require(bool condition, string problem)
        {
            if (!condition)
            {
                problems.Add($"{location}: {problem}");
            }
        }

        Require(
            method is { IsPublic: true, IsStatic: false, IsGenericMethodDefinition: false },
            "a tool must be a public, non-generic instance method"
        );
        Require(Enum.IsDefined(attribute.Tier), "the tier is invalid");
        Require(description.Length > 0, "[Description] is missing");
        Require(
            attribute.TimeoutSeconds is > 0 and <= MaxTimeoutSeconds,
            $"the timeout must be 1 to {MaxTimeoutSeconds} seconds"
        );
        Require(
            attribute.Tier == Tier.Green || clusterWide || FlattenParameters(objectType).Any(m => m.Target is not null),
            "a tool above Green needs a [Target] parameter or [ClusterWide]"
        );
        Require(
            !attribute.SnapshotFirst || objectType.Members.Any(m => m.Target?.Kind == Kind.Guest),
            "SnapshotFirst requires a guest target"
        );
        Require(!attribute.UserOnly || attribute.Tier == Tier.Orange, "UserOnly requires the tier Orange");
        Require(
            !attribute.CanIncludeProtected || attribute.Tier == Tier.Orange,
            "CanIncludeProtected requires the tier Orange"
        );
        Require(
            attribute.Tier != Tier.Yellow || objectType.Members.All(m => m.Type != typeof(ApiArguments)),
            "a general tool cannot be Yellow"
        );
        Require(
            !attribute.AdminApproves || attribute.Tier is Tier.Red or Tier.Orange,
            "AdminApproves requires the tier Red or Orange"
        );
        Require(attribute.Waits is WaitKind.None || attribute.Tier == Tier.Green, "Waits requires the tier Green");
        Require(
            attribute.Tier > Tier.Green || FlattenParameters(objectType).All(m => m.Type != typeof(ToolArguments)),
            "a tool that takes the arguments of another cannot be Green"
        );
        Require(
            objectType.Members.Count(m => m.Type == typeof(ClusterKey)) <= 1,
            "a tool can take at most one cluster"
        );
        Require(
            Tool.GetReadBackDeclarations(method).ToList() is [] or [{ Description.Length: > 0 }],
            "declare one of [ReadBack], [NoReadBack] and [ChangesNothing], with its text"
        );
        var resultType = ToolMethod.GetResultType(method);
        var returnsPlan = resultType.IsAssignableTo(typeof(Planned));
        Require(
            !returnsPlan || method.GetParameters().All(p => p.ParameterType != typeof(ToolRun)),
            "a tool that returns a plan cannot take a ToolRun, because it is called before the run starts"
        );
        Require(
            returnsPlan || method.GetParameters().All(p => p.ParameterType != typeof(CallOrigin)),
            "only a tool that returns a plan can take a CallOrigin"
        );

        var raise = FindCompanionMethod(type, method, attribute.Raise, typeof(Raised), objectType, Require);
        var outline = FindCompanionMethod(type, method, attribute.Outline, typeof(StepOutline), objectType, Require);
        return new Tool(
            name,
            description,
            method,
            attribute,
            clusterWide,
            objectType,
            resultType,
            new ToolMethod(method, objectType.Members),
            raise is null ? null : new ToolMethod(raise, objectType.Members),
            outline is null ? null : new ToolMethod(outline, objectType.Members)
        );
    }

    private static MethodInfo? FindCompanionMethod(
        Type type,
        MethodInfo tool,
        string? name,
        Type returnType,
        ObjectType objectType,
        Action<bool, string> require
    )
    {
        if (name is null)
        {
            return null;
        }

        var candidates = type.GetMember(
            name,
            MemberTypes.Method,
            BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static
        );
        require(candidates.Length == 1 && candidates[0] != tool, $"expected exactly one method named {name}");
        if (candidates is not [MethodInfo method] || method == tool)
        {
            return null;
        }

        require(method.ReturnType == returnType, $"{name} must return a {returnType.Name}");
        require(method.IsStatic, $"{name} must be static");
        require(
            method.GetParameters().All(p => p.ParameterType != typeof(ToolRun)),
            $"{name} cannot take a ToolRun, because it is called before the run starts"
        );
        require(
            ToolMethod.FindUnmatchedParameter(method, objectType.Members) is null,
            $"{name} takes {ToolMethod.FindUnmatchedParameter(method, objectType.Members)}, which the tool does not"
        );
        return method;
    }

    internal static IEnumerable<Parameter> FlattenParameters(ObjectType objectType) =>
        objectType.Members.SelectMany(m =>
            m.ParameterType switch
            {
                RecordType recordType => FlattenParameters(recordType.Fields).Append(m),
                ArrayType { Element: RecordType recordType } => FlattenParameters(recordType.Fields).Append(m),
                _ => [m],
            }
        );

    private static string DescribeForVersionHash(Tool tool) =>
        string.Join(
            '|',
            [
                tool.Name,
                tool.Tier.ToString(),
                tool.Outside ? "outside" : "",
                tool.Sends ? "sends" : "",
                tool.SnapshotFirst ? "snapshot" : "",
                tool.Unrecorded ? "unrecorded" : "",
                tool.ClusterWide ? "wide" : "",
                tool.HasPlan ? "plan" : "",
                tool.CanBeRaised ? "raise" : "",
                tool.Timeout.TotalSeconds.ToString(CultureInfo.InvariantCulture),
                string.Join(
                    ',',
                    FlattenParameters(tool.Parameters)
                        .Where(m => m.Target is not null)
                        .Select(m => $"{m.Name}:{m.Target!.Kind}:{m.Target.Effect}")
                ),
                tool.Schema.GetRawText(),
            ]
        );

    /// <summary>The unbound tools of one class, and what is wrong with their declarations.</summary>
    private sealed record Declarations(IReadOnlyList<Tool> Tools, IReadOnlyList<string> Problems);
}

/// <summary>One or more tool declarations are invalid. The message lists each problem.</summary>
public sealed class ToolCatalogueException(IReadOnlyList<string> problems)
    : Exception("Invalid tool declarations: " + string.Join("; ", problems) + ".")
{
    public IReadOnlyList<string> Problems => problems;
}
