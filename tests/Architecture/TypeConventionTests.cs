using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;

namespace Jarvis.Architecture;

/// <summary>Coding conventions that are checked by reflection.</summary>
public sealed class TypeConventionTests
{
    private const BindingFlags Static =
        BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly string[] VagueSuffixes =
    [
        "Manager",
        "Helper",
        "Helpers",
        "Util",
        "Utils",
        "Utility",
        "Common",
        "Misc",
        "Impl",
        "Base",
    ];

    private static readonly Type[] MutableTypes =
    [
        typeof(Dictionary<,>),
        typeof(List<>),
        typeof(HashSet<>),
        typeof(Queue<>),
        typeof(Stack<>),
        typeof(SortedDictionary<,>),
        typeof(ConcurrentDictionary<,>),
        typeof(ConcurrentQueue<>),
        typeof(ConcurrentBag<>),
        typeof(ConditionalWeakTable<,>),
        typeof(AsyncLocal<>),
        typeof(ThreadLocal<>),
        typeof(StringBuilder),
        typeof(SemaphoreSlim),
        typeof(HttpClient),
        typeof(Random),
    ];

    // None shares state between servers: each belongs to a single request, run or immutable snapshot, or holds only
    // what the program declares.
    private static readonly string[] IsolatedStaticState =
    [
        "AmbientScope.Value",
        "ReadScope.Ambient",
        "PlanFileAccess.Current",
        "ScopedState.Cache",
        "SettingsClass.ByAssembly",
        "BackgroundWork.Current",
        "TaskProgressText.CurrentItem",
        "ToolCatalogue.ByPolicy",
    ];

    private static readonly string[] ErrorNames = ["Error", "Failure", "Problem", "Refusal", "Refused"];

    private static readonly Dictionary<string, string> ValuesBesideErrors = new()
    {
        ["GuestChangeRunner.RestoreAsync"] = "The files can be restored although a command has failed.",
        ["JobCombiner.SelectStepsAsync"] = "Some calls are refused, and the others run.",
        ["JobStepValidator.PrepareAsync"] = "The audit row of a refusal describes the prepared call.",
    };

    [Fact]
    public void The_rules_cover_every_assembly() =>
        Assert.All(Assemblies.All, assembly => Assert.NotEmpty(assembly.GetTypes()));

    [Fact]
    public void Type_names_have_no_vague_suffix() =>
        Expect.None(
            from type in Assemblies.Types
            from suffix in VagueSuffixes
            where type.Name.EndsWith(suffix, StringComparison.Ordinal)
            select type.FullName
        );

    [Fact]
    public void Static_fields_are_immutable() =>
        Expect.None(
            from type in Assemblies.Types
            from field in type.GetFields(Static)
            where
                !field.IsLiteral
                && !field.IsDefined(typeof(CompilerGeneratedAttribute))
                && !field.Name.Contains('<', StringComparison.Ordinal)
            where !field.IsInitOnly || IsMutable(field.FieldType)
            where !IsolatedStaticState.Contains($"{type.Name}.{field.Name}")
            where !type.IsAssignableTo(typeof(System.Text.Json.Serialization.JsonSerializerContext))
            select $"{type.FullName}.{field.Name}"
        );

    [Fact]
    public void Static_properties_cannot_be_set() =>
        Expect.None(
            from type in Assemblies.Types
            from property in type.GetProperties(Static)
            where property.SetMethod is not null
            select $"{type.FullName}.{property.Name}"
        );

    [Fact]
    public void A_class_is_sealed_unless_something_derives_from_it() =>
        Expect.None(
            from type in Assemblies.Types
            where type is { IsClass: true, IsSealed: false, IsAbstract: false }
            where
                !Assemblies.Types.Any(t =>
                    t.BaseType == type
                    || t.BaseType is { IsGenericType: true } b && b.GetGenericTypeDefinition() == type
                )
            select type.FullName
        );

    [Fact]
    public void A_cancellation_token_comes_last() =>
        Expect.None(
            from type in Assemblies.Types
            from method in type.GetMethods(Static | BindingFlags.Instance)
            where !method.Name.Contains('<', StringComparison.Ordinal)
            // The compiler adds this method to every delegate, with two more parameters.
            where method.Name != nameof(Action.BeginInvoke)
            let types = method.GetParameters().Select(p => p.ParameterType).ToList()
            where types.Contains(typeof(CancellationToken)) && types[^1] != typeof(CancellationToken)
            select $"{type.FullName}.{method.Name}"
        );

    [Fact]
    public void An_expected_failure_is_a_Result_and_not_a_tuple_or_an_out_parameter()
    {
        var found = (
            from type in Assemblies.Types
            from method in type.GetMethods(Static | BindingFlags.Instance)
            where !method.Name.Contains('<', StringComparison.Ordinal) && method.Name != "Deconstruct"
            where !method.Attributes.HasFlag(MethodAttributes.PinvokeImpl)
            where method.GetParameters().Append(method.ReturnParameter).Any(CarriesError)
            select $"{type.Name}.{method.Name}"
        ).ToList();

        Expect.None(found.Except(ValuesBesideErrors.Keys));
        Expect.None(ValuesBesideErrors.Keys.Except(found));
    }

    private static bool CarriesError(ParameterInfo parameter)
    {
        var elements = parameter.GetCustomAttribute<TupleElementNamesAttribute>()?.TransformNames ?? [];
        var names = elements.Append(parameter.IsOut ? parameter.Name : null);
        return names.Intersect(ErrorNames, StringComparer.OrdinalIgnoreCase).Any();
    }

    private static bool IsMutable(Type type) =>
        MutableTypes.Contains(type.IsGenericType ? type.GetGenericTypeDefinition() : type);
}
