using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>The types and members that code in another assembly can use.</summary>
internal static class LibrarySurface
{
    private const BindingFlags AllMembers =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    public static IEnumerable<SurfaceEntry> Collect(IEnumerable<Type> types) => types.SelectMany(DescribeType);

    private static IEnumerable<SurfaceEntry> DescribeType(Type type)
    {
        var path = TypeName(type, qualified: true);
        var inheritable =
            type.IsInterface || (!type.IsSealed && type.GetConstructors(AllMembers).Any(IsBaseConstructor));
        var capabilities = type.IsEnum ? [] : Supertypes(type).Select(t => TypeName(t)).ToList();
        AddIf(capabilities, inheritable, "inheritable");
        AddIf(capabilities, !type.IsAbstract && !type.IsValueType, "concrete");
        AddIf(capabilities, type.GetMethod("<Clone>$") is not null, "record");
        yield return new SurfaceEntry(path).With(Trait.Is, Kind(type)).With(Trait.Has, capabilities);

        // Inherited members count, so a member can move to a base class.
        foreach (var member in type.GetMembers(AllMembers).Where(m => m.Module == type.Module))
        {
            if (DescribeMember(member, inheritable) is { } entry)
            {
                yield return entry with
                {
                    Path = SurfaceEntry.Join(path, entry.Path),
                };
            }
        }

        // Every record has a protected copy constructor, even if it cannot be derived from otherwise.
        bool IsBaseConstructor(ConstructorInfo constructor) =>
            IsVisible(constructor, true) && !constructor.IsDefined(typeof(CompilerGeneratedAttribute));
    }

    private static SurfaceEntry? DescribeMember(MemberInfo member, bool inheritable) =>
        member switch
        {
            MethodBase method when IsVisible(method, inheritable) && IsCallable(method) => DescribeMethod(
                method,
                inheritable
            ),
            PropertyInfo property when property.GetAccessors(true).Any(a => IsVisible(a, inheritable)) =>
                DescribeProperty(property, inheritable),
            FieldInfo { IsSpecialName: false } field when field.IsPublic || (field.IsFamily && inheritable) =>
                DescribeField(field),
            EventInfo { AddMethod: { } add, EventHandlerType: { } handler } when IsVisible(add, inheritable) =>
                new SurfaceEntry($"event {member.Name}").With(Trait.Is, Modifier(add.IsStatic) + TypeName(handler)),
            _ => null,
        };

    private static SurfaceEntry DescribeMethod(MethodBase method, bool inheritable)
    {
        var parameters = method.GetParameters();
        var arity = method.IsGenericMethod ? $"`{method.GetGenericArguments().Length}" : "";
        var result = method is MethodInfo info ? Modifier(method.IsStatic) + TypeName(info.ReturnType) : null;
        var capabilities = parameters.Where(p => p.IsOptional).Select(p => $"optional {p.Name}").ToList();
        AddIf(capabilities, method.IsPublic && inheritable, "public");
        AddIf(capabilities, inheritable && method is { IsVirtual: true, IsFinal: false }, "overridable");
        AddIf(capabilities, method.IsDefined(typeof(ExtensionAttribute)), "extension");
        AddIf(capabilities, method.IsDefined(typeof(SetsRequiredMembersAttribute)), "sets required members");
        return new SurfaceEntry($"{method.Name}{arity}({string.Join(", ", parameters.Select(Parameter))})")
            .With(Trait.Is, result)
            .With(Trait.Has, capabilities)
            .RequiredIf(inheritable && method.IsAbstract);
    }

    private static SurfaceEntry DescribeProperty(PropertyInfo property, bool inheritable)
    {
        var accessor = property.GetAccessors(true)[0];
        var setter = property.SetMethod is { } set && IsVisible(set, inheritable) ? set : null;
        var initOnly = setter?.ReturnParameter.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit));
        var capabilities = new List<string>();
        AddIf(capabilities, property.GetMethod is { } get && IsVisible(get, inheritable), "get");
        AddIf(capabilities, setter is not null, "init");
        AddIf(capabilities, initOnly == false, "set");
        var indexes = string.Concat(property.GetIndexParameters().Select(p => $"[{Parameter(p)}]"));
        return new SurfaceEntry(property.Name + indexes)
            .With(Trait.Is, Modifier(accessor.IsStatic) + TypeName(property.PropertyType))
            .With(Trait.Has, capabilities)
            .RequiredIf(property.IsDefined(typeof(RequiredMemberAttribute)) || (inheritable && accessor.IsAbstract));
    }

    // The number of an enum member is compiled into callers and stored in databases.
    private static SurfaceEntry DescribeField(FieldInfo field) =>
        new SurfaceEntry(field.Name)
            .With(
                Trait.Is,
                field is { IsLiteral: true, DeclaringType.IsEnum: true }
                    ? Convert.ToString(field.GetRawConstantValue(), CultureInfo.InvariantCulture)
                    : Modifier(field.IsStatic) + TypeName(field.FieldType)
            )
            .With(Trait.Has, field.IsInitOnly || field.IsLiteral ? null : "set")
            .RequiredIf(field.IsDefined(typeof(RequiredMemberAttribute)));

    private static bool IsVisible(MethodBase method, bool inheritable) =>
        method.IsPublic || (inheritable && (method.IsFamily || method.IsFamilyOrAssembly));

    /// <summary>Leaves out accessors, and the equality members that every record has.</summary>
    private static bool IsCallable(MethodBase method)
    {
        if (method.IsDefined(typeof(CompilerGeneratedAttribute)))
        {
            return method.Name == "Deconstruct";
        }

        return !method.IsSpecialName || method.IsConstructor || method.Name.StartsWith("op_", StringComparison.Ordinal);
    }

    private static IEnumerable<Type> Supertypes(Type type)
    {
        for (var parent = type.BaseType; parent?.BaseType is not null; parent = parent.BaseType)
        {
            yield return parent;
        }

        foreach (var contract in type.GetInterfaces().Where(i => i.IsVisible))
        {
            yield return contract;
        }
    }

    private static string Kind(Type type) =>
        type switch
        {
            { IsEnum: true } => "enum",
            { IsValueType: true } => "struct",
            { IsInterface: true } => "interface",
            _ => "class",
        };

    private static string Parameter(ParameterInfo parameter)
    {
        var modifier = parameter switch
        {
            { IsOut: true } => "out ",
            { ParameterType.IsByRef: true } => "ref ",
            _ => "",
        };
        return $"{modifier}{TypeName(parameter.ParameterType)} {parameter.Name}";
    }

    private static string TypeName(Type type, bool qualified = false)
    {
        if (type.GetElementType() is { } element)
        {
            return TypeName(element) + (type.IsArray ? "[]" : "");
        }

        if (type.IsGenericParameter)
        {
            return $"T{type.GenericParameterPosition}";
        }

        var name = type.Name.Split('`')[0];
        if (type.IsGenericType)
        {
            name += $"<{string.Join(", ", type.GetGenericArguments().Select(t => TypeName(t)))}>";
        }

        if (type.DeclaringType is { } outer)
        {
            return $"{TypeName(outer, qualified)}.{name}";
        }

        return qualified ? $"{type.Namespace}.{name}" : name;
    }

    private static string Modifier(bool isStatic) => isStatic ? "static " : "";

    private static void AddIf(List<string> list, bool condition, string item)
    {
        if (condition)
        {
            list.Add(item);
        }
    }
}
