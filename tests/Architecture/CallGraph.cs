using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Jarvis.Architecture;

/// <summary>
/// The calls between the methods of some assemblies. A method also counts as calling its lambdas, its state machine and
/// the methods that override or implement it.
/// </summary>
internal sealed class CallGraph
{
    private readonly Dictionary<string, MethodDefinition> _methods = [];
    private readonly Dictionary<MethodDefinition, HashSet<MethodDefinition>> _callers = [];
    private readonly Dictionary<MethodReference, MethodDefinition?> _resolved = [];

    public CallGraph(params ModuleDefinition[] modules)
    {
        var types = modules
            .SelectMany(module => module.GetTypes())
            .Where(type => type.FullName.StartsWith("Jarvis.", StringComparison.Ordinal))
            // Each of the server's assemblies has its own copy.
            .Where(type => type.Name != "GeneratedCodeSetup")
            .ToDictionary(type => type.FullName);
        foreach (var method in types.Values.SelectMany(type => type.Methods))
        {
            _methods.TryAdd(GetKey(method), method);
        }

        foreach (var method in types.Values.SelectMany(type => type.Methods))
        {
            foreach (var callee in GetCallees(method))
            {
                AddCall(method, callee);
            }

            foreach (var declaration in FindDeclarations(method, types))
            {
                AddCall(declaration, method);
            }
        }
    }

    public IEnumerable<MethodDefinition> Methods => _methods.Values;

    public static IEnumerable<MethodReference> GetReferences(MethodDefinition method) =>
        method.HasBody ? method.Body.Instructions.Select(i => i.Operand).OfType<MethodReference>() : [];

    public static string GetTypeName(MethodDefinition method)
    {
        var type = method.DeclaringType;
        while (type.DeclaringType is { } outer)
        {
            type = outer;
        }

        return type.FullName;
    }

    /// <summary>Returns the methods that are used for nothing but to create a delegate of a matching type.</summary>
    public HashSet<MethodDefinition> FindDelegateTargets(Func<TypeReference, bool> isDelegateType)
    {
        var uses = (
            from method in Methods
            where method.HasBody
            from instruction in method.Body.Instructions
            let target = instruction.Operand is MethodReference reference ? Resolve(reference) : null
            where target is not null
            select (Target: target, IsDelegate: CreatesDelegate(instruction))
        ).ToLookup(use => use.IsDelegate, use => use.Target);
        return [.. uses[true].Except(uses[false])];

        bool CreatesDelegate(Instruction instruction) =>
            instruction.OpCode.Code is Code.Ldftn or Code.Ldvirtftn
            && instruction.Next.Operand is MethodReference constructor
            && isDelegateType(constructor.DeclaringType);
    }

    /// <summary>Returns a method with its state machine, its lambdas and its local functions.</summary>
    public IEnumerable<MethodDefinition> GetParts(MethodDefinition method)
    {
        List<MethodDefinition> parts = [method];
        for (var index = 0; index < parts.Count; index++)
        {
            parts.AddRange([
                .. GetCallees(parts[index]).Where(callee => callee.Name is "MoveNext" or ['<', ..]).Except(parts),
            ]);
        }

        return parts;
    }

    /// <summary>
    /// Walks from the targets up to the methods that nothing calls, or that only a recursion calls, and returns one chain
    /// of calls from each of them.
    /// </summary>
    public IEnumerable<List<MethodDefinition>> FindEntryPoints(
        IEnumerable<MethodDefinition> targets,
        Func<MethodDefinition, bool> isExempt
    )
    {
        var chains = targets.Distinct().ToDictionary(target => target, target => new List<MethodDefinition> { target });
        var queue = new Queue<MethodDefinition>(chains.Keys);
        while (queue.TryDequeue(out var method))
        {
            if (isExempt(method))
            {
                continue;
            }

            foreach (
                var caller in GetCallers(method).Where(caller => chains.TryAdd(caller, [caller, .. chains[method]]))
            )
            {
                queue.Enqueue(caller);
            }
        }

        var entryPoints = chains.Keys.Where(method => !isExempt(method) && GetCallers(method).Count == 0).ToList();
        HashSet<MethodDefinition> reached = [.. entryPoints, .. chains.Keys.Where(isExempt)];
        while (
            chains.Keys.Where(method => !reached.Contains(method) && GetCallers(method).Overlaps(reached)).ToList()
                is [_, ..] next
        )
        {
            reached.UnionWith(next);
        }

        return entryPoints.Concat(chains.Keys.Except(reached)).Select(method => chains[method]);
    }

    private HashSet<MethodDefinition> GetCallers(MethodDefinition method) => _callers.GetValueOrDefault(method) ?? [];

    // Overloads with the same number of parameters are told apart by their types, as declared.
    private static string GetKey(MethodReference reference)
    {
        var method = reference.GetElementMethod();
        var parameters = method.Parameters.Select(p =>
            p.ParameterType.ContainsGenericParameter ? "T" : p.ParameterType.FullName
        );
        return $"{method.DeclaringType.GetElementType().FullName}::{method.Name}`{method.GenericParameters.Count}({string.Join(',', parameters)})";
    }

    private static IEnumerable<MethodDefinition> FindDeclarations(
        MethodDefinition method,
        Dictionary<string, TypeDefinition> types
    )
    {
        if (!method.IsVirtual)
        {
            return [];
        }

        List<TypeDefinition> parents = [];
        for (var type = method.DeclaringType; type is not null; type = Find(type.BaseType))
        {
            parents.AddRange([type, .. type.Interfaces.Select(i => Find(i.InterfaceType)).OfType<TypeDefinition>()]);
        }

        var name = method.Name.Split('.')[^1];
        return parents
            .Skip(1)
            .SelectMany(parent => parent.Methods)
            .Where(m => m.IsVirtual && m.Name == name && m.Parameters.Count == method.Parameters.Count);

        TypeDefinition? Find(TypeReference? type) =>
            type is null ? null : types.GetValueOrDefault(type.GetElementType().FullName);
    }

    private IEnumerable<MethodDefinition> GetCallees(MethodDefinition method)
    {
        var stateMachine = method.CustomAttributes.FirstOrDefault(a =>
            a.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal)
        );
        var steps = (stateMachine?.ConstructorArguments[0].Value as TypeReference)
            ?.Resolve()
            .Methods.Where(m => m.Name == "MoveNext");
        return GetReferences(method).Select(Resolve).OfType<MethodDefinition>().Concat(steps ?? []);
    }

    private MethodDefinition? Resolve(MethodReference reference) =>
        _resolved.TryGetValue(reference, out var method)
            ? method
            : _resolved[reference] = _methods.GetValueOrDefault(GetKey(reference));

    private void AddCall(MethodDefinition caller, MethodDefinition callee)
    {
        // A state machine's own methods only continue it.
        var isContinuation = callee.Name == "MoveNext" && caller.DeclaringType == callee.DeclaringType;
        if (caller != callee && !isContinuation)
        {
            _callers.TryAdd(callee, []);
            _callers[callee].Add(caller);
        }
    }
}
