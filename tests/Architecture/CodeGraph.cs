using Jarvis.Platform.Core;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Jarvis.Architecture;

/// <summary>A reference from one top-level type, including its nested types, to another.</summary>
internal sealed record Dependency(string Source, string Target);

/// <summary>
/// Reads the type references in an assembly's signatures, attributes and method bodies. Lambdas, iterators and async
/// state machines count as their declaring type.
/// </summary>
internal static class CodeGraph
{
    /// <summary>The references in all of the server's projects.</summary>
    public static IReadOnlyList<Dependency> Server { get; } = [.. ServerAssemblies.All.SelectMany(Read)];

    public static IReadOnlyList<Dependency> Read(System.Reflection.Assembly assembly)
    {
        using var module = ModuleDefinition.ReadModule(assembly.Location);
        return
        [
            .. (
                from type in module.GetTypes()
                let source = Outermost(type)
                from target in ReferencedTypes(type).Distinct().SelectMany(Flatten)
                where target != source
                select new Dependency(source, target)
            ).Distinct(),
        ];
    }

    private static IEnumerable<TypeReference?> ReferencedTypes(TypeDefinition type) =>
        [
            type.BaseType,
            .. type.Interfaces.Select(i => i.InterfaceType),
            .. Attributes(type),
            .. type.GenericParameters.SelectMany(g => g.Constraints).Select(c => c.ConstraintType),
            .. type.Fields.SelectMany(f => Attributes(f).Append(f.FieldType)),
            .. type.Properties.SelectMany(Attributes),
            .. type.Methods.SelectMany(ReferencedTypes),
        ];

    private static IEnumerable<TypeReference?> ReferencedTypes(MethodDefinition method) =>
        [
            .. Signature(method),
            .. Attributes(method),
            .. method.Parameters.SelectMany(Attributes),
            .. method.GenericParameters.SelectMany(g => g.Constraints).Select(c => c.ConstraintType),
            .. method.HasBody ? ReferencedTypes(method.Body) : [],
        ];

    private static IEnumerable<TypeReference?> ReferencedTypes(MethodBody body) =>
        [
            .. body.Variables.Select(v => v.VariableType),
            .. body.ExceptionHandlers.Select(h => h.CatchType),
            .. body
                .Instructions.Select(i => i.Operand)
                .OfType<MemberReference>()
                .Distinct()
                .SelectMany(member =>
                    member switch
                    {
                        TypeReference type => [type],
                        FieldReference field => [field.DeclaringType, field.FieldType],
                        MethodReference method => Signature(method).Append(method.DeclaringType),
                        _ => Enumerable.Empty<TypeReference?>(),
                    }
                ),
        ];

    private static IEnumerable<TypeReference?> Signature(MethodReference method) =>
        [
            method.ReturnType,
            .. method.Parameters.Select(p => p.ParameterType),
            .. (method as GenericInstanceMethod)?.GenericArguments ?? [],
        ];

    private static IEnumerable<TypeReference?> Attributes(ICustomAttributeProvider owner) =>
        from attribute in owner.CustomAttributes
        from type in attribute
            .ConstructorArguments.Select(a => a.Value as TypeReference)
            .Append(attribute.AttributeType)
        select type;

    private static IEnumerable<string> Flatten(TypeReference? type) =>
        type switch
        {
            null or GenericParameter => [],
            GenericInstanceType generic => generic
                .GenericArguments.SelectMany(Flatten)
                .Append(Outermost(generic.ElementType)),
            TypeSpecification wrapped => Flatten(wrapped.ElementType),
            _ => [Outermost(type)],
        };

    private static string Outermost(TypeReference type)
    {
        while (type.DeclaringType is { } outer)
        {
            type = outer;
        }

        return type.FullName;
    }
}
