using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Microsoft.Extensions.Validation;

namespace Jarvis.Server.Tests;

/// <summary>Reads the validation attributes of each endpoint parameter once per process.</summary>
internal sealed class CachedValidationResolver(ValidationOptions inner) : IValidatableInfoResolver
{
    private static readonly ConcurrentDictionary<ParameterInfo, IValidatableInfo?> Parameters = [];

    public static void AddTo(ValidationOptions options)
    {
        var inner = new ValidationOptions();
        options.Resolvers.ToList().ForEach(inner.Resolvers.Add);
        options.Resolvers.Clear();
        options.Resolvers.Add(new CachedValidationResolver(inner));
    }

    public bool TryGetValidatableTypeInfo(Type type, [NotNullWhen(true)] out IValidatableInfo? validatableInfo) =>
        inner.TryGetValidatableTypeInfo(type, out validatableInfo);

    public bool TryGetValidatableParameterInfo(
        ParameterInfo parameterInfo,
        [NotNullWhen(true)] out IValidatableInfo? validatableInfo
    )
    {
        validatableInfo = Parameters.GetOrAdd(parameterInfo, parameter =>
            inner.TryGetValidatableParameterInfo(parameter, out var info) ? info : null
        );
        return validatableInfo is not null;
    }
}
