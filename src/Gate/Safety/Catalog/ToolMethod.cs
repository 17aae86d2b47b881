using System.Reflection;
using System.Runtime.CompilerServices;

namespace Jarvis.Safety;

/// <summary>Invokes a toolset method with bound values, matched to its parameters by name.</summary>
internal sealed class ToolMethod
{
    private const int CancellationTokenArgument = -1;

    /// <summary>The <see cref="ToolRun"/> of a read, or the <see cref="CallOrigin"/> of a method that plans.</summary>
    private const int ContextArgument = -2;

    private readonly MethodInvoker _invoker;
    private readonly int[] _argumentSources;
    private readonly PropertyInfo? _resultProperty;
    private readonly MethodInfo? _asTask;

    public ToolMethod(MethodInfo method, IReadOnlyList<Parameter> members)
    {
        _invoker = MethodInvoker.Create(method);
        _argumentSources = [.. method.GetParameters().Select(p => GetArgumentSource(p, members))];
        var returned = method.ReturnType;
        var generic = returned.IsGenericType ? returned.GetGenericTypeDefinition() : null;
        _asTask = generic == typeof(ValueTask<>) ? returned.GetMethod(nameof(ValueTask<>.AsTask)) : null;
        _resultProperty = (generic == typeof(Task<>) ? returned : _asTask?.ReturnType)?.GetProperty(
            nameof(Task<>.Result)
        );
    }

    /// <summary>Returns the first parameter that has no tool parameter with the same name and type.</summary>
    public static string? FindUnmatchedParameter(MethodInfo method, IReadOnlyList<Parameter> members) =>
        method
            .GetParameters()
            .FirstOrDefault(p => !SignatureReader.IsInjected(p.ParameterType) && IndexOf(p, members) < 0)
            ?.Name;

    /// <summary>Returns the method's result type, unwrapped from Task or ValueTask.</summary>
    public static Type GetResultType(MethodInfo method) =>
        method.ReturnType is { IsGenericType: true } type
        && (type.GetGenericTypeDefinition() == typeof(Task<>) || type.GetGenericTypeDefinition() == typeof(ValueTask<>))
            ? type.GetGenericArguments()[0]
            : method.ReturnType;

    public async ValueTask<object?> InvokeAsync(
        object? toolset,
        object?[] values,
        object? context,
        CancellationToken cancellationToken
    )
    {
        var returned = Invoke(toolset, values, context, cancellationToken);
        if (returned is ValueTask valueTask)
        {
            await valueTask;
            return null;
        }

        var task = returned as Task ?? _asTask?.Invoke(returned, null) as Task;
        if (task is null)
        {
            return returned;
        }

        await task;
        return _resultProperty?.GetValue(task);
    }

    public object? Invoke(object? toolset, object?[] values, object? context, CancellationToken cancellationToken)
    {
        var arguments = new object?[_argumentSources.Length];
        for (var i = 0; i < arguments.Length; i++)
        {
            arguments[i] = _argumentSources[i] switch
            {
                CancellationTokenArgument => cancellationToken,
                ContextArgument => context,
                var source => values[source],
            };
        }

        RuntimeHelpers.EnsureSufficientExecutionStack();
        return _invoker.Invoke(toolset, arguments.AsSpan());
    }

    private static int GetArgumentSource(ParameterInfo parameter, IReadOnlyList<Parameter> members)
    {
        if (parameter.ParameterType == typeof(CancellationToken))
        {
            return CancellationTokenArgument;
        }

        return SignatureReader.IsInjected(parameter.ParameterType) ? ContextArgument : IndexOf(parameter, members);
    }

    private static int IndexOf(ParameterInfo parameter, IReadOnlyList<Parameter> members)
    {
        var type = Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType;
        for (var i = 0; i < members.Count; i++)
        {
            if (members[i].Member == parameter.Name && members[i].Type == type)
            {
                return i;
            }
        }

        return -1;
    }
}
