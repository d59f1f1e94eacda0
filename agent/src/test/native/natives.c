/*
 * An independent count of native calls, copied bytes and exceptions. It rewrites no class: the JVM reports each method
 * that it enters (JVMTI), and the native functions that copy or capture a stack trace are wrapped.
 *
 *   java -Xint -agentpath:libnatives.so=FILE MAIN ...
 *
 * It counts while a thread is inside a static method named "unit". FILE gets one line per figure: a metric's label
 * or a native method as package.Class#name, a tab and the count.
 *
 * The library also implements the native methods of NativeWorkProgram.
 */
#include <jvmti.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_METHODS = 4096, LONGEST_NAME = 512, REFERENCE_BYTES = 4 };

static jvmtiEnv *vm;
static char *out_file;
static __thread int in_unit;

static struct {
  char name[LONGEST_NAME];
  long long count;
} figures[MOST_METHODS];
static int figure_count;

static struct {
  jmethodID method;
  void *function;
} bindings[MOST_METHODS];
static int binding_count;

static void require(int condition, const char *what) {
  if (!condition) {
    fprintf(stderr, "natives: %s failed\n", what);
    abort();
  }
}

static void add(const char *name, long long amount) {
  if (!in_unit) return;
  int i = 0;
  while (i < figure_count && strcmp(figures[i].name, name) != 0) i++;
  require(i < MOST_METHODS, "finding room for a figure");
  if (i == figure_count) snprintf(figures[figure_count++].name, LONGEST_NAME, "%s", name);
  figures[i].count += amount;
}

static void name_of(jmethodID method, char *into) {
  char *name, *owner;
  jclass type;
  require((*vm)->GetMethodName(vm, method, &name, NULL, NULL) == 0, "GetMethodName");
  require((*vm)->GetMethodDeclaringClass(vm, method, &type) == 0, "GetMethodDeclaringClass");
  require((*vm)->GetClassSignature(vm, type, &owner, NULL) == 0, "GetClassSignature");
  snprintf(into, LONGEST_NAME, "%.*s#%s", (int)strlen(owner) - 2, owner + 1, name);
  for (char *c = into; *c != 0; c++) {
    if (*c == '/') *c = '.';
  }
  (*vm)->Deallocate(vm, (unsigned char *)name);
  (*vm)->Deallocate(vm, (unsigned char *)owner);
}

static int is_unit(jmethodID method) {
  char *name;
  if ((*vm)->GetMethodName(vm, method, &name, NULL, NULL) != 0) return 0;
  int found = strcmp(name, "unit") == 0;
  (*vm)->Deallocate(vm, (unsigned char *)name);
  return found;
}

#pragma GCC diagnostic ignored "-Wunused-parameter" /* the JVM dictates the signatures below */

static void JNICALL on_entry(jvmtiEnv *env, JNIEnv *jni, jthread thread, jmethodID method) {
  if (!in_unit) {
    in_unit = is_unit(method);
    return;
  }
  char name[LONGEST_NAME];
  jboolean native;
  name_of(method, name);
  require((*vm)->IsMethodNative(vm, method, &native) == 0, "IsMethodNative");
  if (native) add(name, 1);
  /* measured programs have this method in place of the native one */
  if (strcmp(name, "java.lang.Class#hashCode") == 0) add("java.lang.Object#hashCode", 1);
  if (strcmp(name, "java.lang.Throwable#<init>") == 0) add("exceptions", 1);
}

static void JNICALL on_exit_of(jvmtiEnv *env, JNIEnv *jni, jthread thread, jmethodID method, jboolean thrown, jvalue v) {
  if (in_unit && is_unit(method)) in_unit = 0;
}

static void JNICALL on_bind(jvmtiEnv *env, JNIEnv *jni, jthread thread, jmethodID method, void *function, void **other) {
  int i = __sync_fetch_and_add(&binding_count, 1);
  require(i < MOST_METHODS, "finding room for a binding");
  bindings[i].method = method;
  bindings[i].function = function;
}

/* 0 if the object is not an array. */
static long long element_bytes(JNIEnv *jni, jobject object) {
  char *type;
  require((*vm)->GetClassSignature(vm, (*jni)->GetObjectClass(jni, object), &type, NULL) == 0, "GetClassSignature");
  char element = type[1];
  int array = type[0] == '[';
  (*vm)->Deallocate(vm, (unsigned char *)type);
  if (!array) return 0;
  if (strchr("ZB", element)) return 1;
  if (strchr("CS", element)) return 2;
  if (strchr("IF", element)) return 4;
  return strchr("JD", element) ? 8 : REFERENCE_BYTES;
}

static void (*real_arraycopy)(JNIEnv *, jclass, jobject, jint, jobject, jint, jint);
static jobject (*real_clone)(JNIEnv *, jobject);
static void (*real_copy)(JNIEnv *, jobject, jobject, jlong, jobject, jlong, jlong);
static void (*real_swap)(JNIEnv *, jobject, jobject, jlong, jobject, jlong, jlong, jlong);
static jobject (*real_fill)(JNIEnv *, jobject, jint);

static void arraycopy(JNIEnv *jni, jclass type, jobject source, jint from, jobject target, jint to, jint length) {
  real_arraycopy(jni, type, source, from, target, to, length);
  if (in_unit && !(*jni)->ExceptionCheck(jni)) add("bytes.copied", length * element_bytes(jni, source));
}

static jobject clone_of(JNIEnv *jni, jobject original) {
  jobject copy = real_clone(jni, original);
  long long size = in_unit && copy != NULL ? element_bytes(jni, copy) : 0;
  if (size > 0) add("bytes.copied", size * (*jni)->GetArrayLength(jni, copy));
  return copy;
}

static void copy(JNIEnv *jni, jobject unsafe, jobject source, jlong from, jobject target, jlong to, jlong bytes) {
  real_copy(jni, unsafe, source, from, target, to, bytes);
  add("bytes.copied", bytes);
}

static void swap(JNIEnv *jni, jobject unsafe, jobject source, jlong from, jobject target, jlong to, jlong bytes, jlong n) {
  real_swap(jni, unsafe, source, from, target, to, bytes, n);
  add("bytes.copied", bytes);
}

static jobject fill(JNIEnv *jni, jobject throwable, jint dummy) {
  jobject result = real_fill(jni, throwable, dummy);
  jfieldID depth = (*jni)->GetFieldID(jni, (*jni)->FindClass(jni, "java/lang/Throwable"), "depth", "I");
  add("exceptions.frames", (*jni)->GetIntField(jni, throwable, depth));
  return result;
}

/* Binds a native method to the wrapper, and stores the function that it was bound to. */
static void wrap(JNIEnv *jni, const char *owner, char *name, char *descriptor, void *wrapper, void *real) {
  jclass type = (*jni)->FindClass(jni, owner);
  jmethodID method = wrapper == (void *)arraycopy ? (*jni)->GetStaticMethodID(jni, type, name, descriptor)
                                                  : (*jni)->GetMethodID(jni, type, name, descriptor);
  int i = 0;
  while (i < binding_count && bindings[i].method != method) i++;
  require(i < binding_count, name);
  memcpy(real, &bindings[i].function, sizeof(void *));
  JNINativeMethod replacement = {name, descriptor, wrapper};
  require((*jni)->RegisterNatives(jni, type, &replacement, 1) == 0, "RegisterNatives");
}

static void enable(jvmtiEvent event) {
  require((*vm)->SetEventNotificationMode(vm, JVMTI_ENABLE, event, NULL) == 0, "SetEventNotificationMode");
}

static void JNICALL on_start(jvmtiEnv *env, JNIEnv *jni, jthread thread) {
  /* the JVM binds fillInStackTrace when it is first called */
  (*jni)->ThrowNew(jni, (*jni)->FindClass(jni, "java/lang/Error"), "");
  (*jni)->ExceptionClear(jni);
  const char *unsafe = "jdk/internal/misc/Unsafe";
  wrap(jni, "java/lang/System", "arraycopy", "(Ljava/lang/Object;ILjava/lang/Object;II)V", arraycopy, &real_arraycopy);
  wrap(jni, "java/lang/Object", "clone", "()Ljava/lang/Object;", clone_of, &real_clone);
  wrap(jni, unsafe, "copyMemory0", "(Ljava/lang/Object;JLjava/lang/Object;JJ)V", copy, &real_copy);
  wrap(jni, unsafe, "copySwapMemory0", "(Ljava/lang/Object;JLjava/lang/Object;JJJ)V", swap, &real_swap);
  wrap(jni, "java/lang/Throwable", "fillInStackTrace", "(I)Ljava/lang/Throwable;", fill, &real_fill);
  enable(JVMTI_EVENT_METHOD_ENTRY);
  enable(JVMTI_EVENT_METHOD_EXIT);
}

static void JNICALL on_death(jvmtiEnv *env, JNIEnv *jni) {
  FILE *out = fopen(out_file, "w");
  require(out != NULL, "opening the output file");
  for (int i = 0; i < figure_count; i++) fprintf(out, "%s\t%lld\n", figures[i].name, figures[i].count);
  fclose(out);
}

JNIEXPORT jint JNICALL Agent_OnLoad(JavaVM *java, char *options, void *reserved) {
  require(options != NULL && (out_file = strdup(options)) != NULL, "reading the name of the output file");
  require((*java)->GetEnv(java, (void **)&vm, JVMTI_VERSION_11) == JNI_OK, "GetEnv");
  jvmtiCapabilities wanted = {
      .can_generate_method_entry_events = 1,
      .can_generate_method_exit_events = 1,
      .can_generate_native_method_bind_events = 1};
  require((*vm)->AddCapabilities(vm, &wanted) == 0, "AddCapabilities");
  jvmtiEventCallbacks callbacks = {
      .MethodEntry = on_entry, .MethodExit = on_exit_of, .NativeMethodBind = on_bind, .VMInit = on_start, .VMDeath = on_death};
  require((*vm)->SetEventCallbacks(vm, &callbacks, sizeof callbacks) == 0, "SetEventCallbacks");
  enable(JVMTI_EVENT_NATIVE_METHOD_BIND);
  enable(JVMTI_EVENT_VM_INIT);
  enable(JVMTI_EVENT_VM_DEATH);
  return JNI_OK;
}

JNIEXPORT jint JNICALL Java_dev_postage_agent_natives_JniLibrary_twice(JNIEnv *jni, jclass type, jint n) {
  if (n < 0) (*jni)->ThrowNew(jni, (*jni)->FindClass(jni, "java/lang/IllegalArgumentException"), "negative");
  return 2 * n;
}

JNIEXPORT jint JNICALL Java_dev_postage_agent_natives_JniLibrary_inherited(JNIEnv *jni, jclass type) { return 1; }

JNIEXPORT jint JNICALL Java_dev_postage_agent_natives_JniLibrary_indirect(JNIEnv *jni, jclass type) { return 1; }

JNIEXPORT jint JNICALL Java_dev_postage_agent_natives_JniLibrary_secret(JNIEnv *jni, jobject self) { return 1; }
